package dev.troupe.simulation.explain;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apiguardian.api.API;

/**
 * The short text of a message or event.
 *
 * @param values what other messages can have in common with it: strings as they are, and numbers as
 *     {@code field=number}
 */
@API(status = API.Status.INTERNAL)
public record Description(String text, Set<String> values) {

  private static final int MAX_DEPTH = 3;
  private static final int MAX_ELEMENTS = 4;
  private static final int MAX_VALUE_LENGTH = 40;
  private static final int MAX_LENGTH = 120;

  /** Returns a text without values. */
  public static Description plain(String text) {
    return new Description(text, Set.of());
  }

  /**
   * Describes an object by its fields, without its actor references. It avoids {@code toString},
   * which could change the run: that of an ask's reference registers a new path.
   */
  public static Description of(Object object) {
    Set<String> values = new LinkedHashSet<>();
    return new Description(shorten(text(object, "", 0, values), MAX_LENGTH), values);
  }

  /** Returns this description between two texts. */
  public Description between(String before, String after) {
    return new Description(before + text + after, values);
  }

  /** Returns this description with one more value. */
  public Description withValue(String value) {
    var all = new LinkedHashSet<>(values);
    all.add(value);
    return new Description(text, all);
  }

  static boolean isNumber(String value) {
    return value.contains("=");
  }

  private static String text(Object object, String field, int depth, Set<String> values) {
    return switch (object) {
      case null -> "null";
      case String text -> '"' + value(text, values) + '"';
      case UUID id -> value(id.toString(), values);
      case Number number -> {
        values.add(field + "=" + number);
        yield number.toString();
      }
      case Enum<?> constant -> constant.name();
      case Boolean flag -> flag.toString();
      case Character letter -> letter.toString();
      case Temporal time -> time.toString();
      case TemporalAmount time -> time.toString();
      case byte[] bytes -> bytes.length + " bytes";
      case CompletionException wrapper when wrapper.getCause() != null ->
          text(wrapper.getCause(), field, depth, values);
      case TimeoutException timeout -> name(timeout);
      case Throwable thrown -> name(thrown) + "(" + shorten(thrown.getMessage(), 60) + ")";
      case Optional<?> some -> some.map(it -> text(it, field, depth, values)).orElse("empty");
      case Map.Entry<?, ?> pair when depth <= MAX_DEPTH ->
          Stream.of(pair.getKey(), pair.getValue())
              .map(it -> text(it, field, it instanceof Map.Entry ? depth + 1 : depth, values))
              .collect(Collectors.joining(": "));
      case Object deep when depth >= MAX_DEPTH ->
          deep instanceof Collection || deep instanceof Map ? "[...]" : name(deep);
      case Map<?, ?> map -> text(map.entrySet(), field, depth, values);
      case Collection<?> all ->
          all.stream()
              .limit(MAX_ELEMENTS)
              .map(element -> text(element, field, depth + 1, values))
              .collect(Collectors.joining(", ", "[", all.size() > MAX_ELEMENTS ? ", ...]" : "]"));
      default -> fields(object, depth, values);
    };
  }

  private static String fields(Object object, int depth, Set<String> values) {
    List<String> fields = new ArrayList<>();
    for (Field field : object.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())
          && !field.isSynthetic()
          && field.trySetAccessible()) {
        Object value = read(field, object);
        if (!(value instanceof ActorRef
            || value instanceof org.apache.pekko.actor.typed.ActorRef)) {
          fields.add(field.getName() + "=" + text(value, field.getName(), depth + 1, values));
        }
      }
    }
    return name(object) + (fields.isEmpty() ? "" : "(" + String.join(", ", fields) + ")");
  }

  /** Returns the value of a field that has been made accessible. */
  public static Object read(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(field + " was made accessible", impossible);
    }
  }

  private static String name(Object object) {
    Class<?> own = object.getClass();
    Class<?> type = own.getSimpleName().isEmpty() ? own.getSuperclass() : own;
    return type.isHidden() ? "a lambda" : type.getSimpleName().replaceAll("\\$$", "");
  }

  private static String value(String text, Set<String> values) {
    String shown = shorten(text, MAX_VALUE_LENGTH);
    values.add(shown);
    return shown;
  }

  /** Returns one printable line. */
  private static String shorten(String text, int max) {
    String all = String.valueOf(text);
    String start = all.length() > max ? all.substring(0, max) + "..." : all;
    return start.replaceAll("[\\p{Cc}\\p{Cs}]", "?");
  }
}
