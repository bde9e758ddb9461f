package dev.troupe.simulation.pekko.serialization;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * Finds the first place where a value and its deserialized copy differ. {@code equals} alone would
 * not do: it compares arrays by identity, also inside records, and says nothing about where.
 */
@API(status = API.Status.INTERNAL)
public final class Difference {

  private static final int MAX_SHOWN = 80;

  /** The objects that are being compared, which ends the descent into a cycle. */
  private final Set<Object> visiting = Collections.newSetFromMap(new IdentityHashMap<>(4));

  private Difference() {}

  /** Returns the path to the first difference, with both values; empty if there is none. */
  public static Optional<String> between(Object written, Object read) {
    return Objects.equals(written, read)
        ? Optional.empty()
        : Optional.ofNullable(new Difference().find(written, read)).map("value"::concat);
  }

  /** Returns null if there is no difference. */
  private String find(Object written, Object read) {
    if (Objects.equals(written, read)) {
      return null;
    }
    if (written == null || read == null) {
      return values(written, read);
    }
    if (!visiting.add(written)) {
      return null;
    }
    try {
      return inContents(written, read);
    } finally {
      visiting.remove(written);
    }
  }

  private String inContents(Object written, Object read) {
    return switch (written) {
      case byte[] a when read instanceof byte[] b && Arrays.equals(a, b) -> null;
      case Optional<?> a when read instanceof Optional<?> b -> find(a.orElse(null), b.orElse(null));
      case Map<?, ?> a when read instanceof Map<?, ?> b -> inMaps(a, b);
      case Set<?> a when read instanceof Set<?> b -> inSets(a, b);
      case Number a when a.getClass() == read.getClass() && a.toString().equals(read.toString()) ->
          null; // AtomicInteger and AtomicLong compare by identity
      case Collection<?> a when read instanceof Collection<?> b -> inElements(a, b);
      case Object a when a.getClass() != read.getClass() ->
          " was a %s and is a %s".formatted(a.getClass().getName(), read.getClass().getName());
      case Object a when a.getClass().isArray() -> inElements(elements(a), elements(read));
      default -> inFields(written, read);
    };
  }

  private String inMaps(Map<?, ?> written, Map<?, ?> read) {
    for (Map.Entry<?, ?> entry : written.entrySet()) {
      String difference =
          read.containsKey(entry.getKey())
              ? find(entry.getValue(), read.get(entry.getKey()))
              : " is missing";
      if (difference != null) {
        return "[" + show(entry.getKey()) + "]" + difference;
      }
    }
    return sizes(written.size(), read.size());
  }

  /** The order of a hash set is not reproducible if its elements have identity hash codes. */
  private String inSets(Set<?> written, Set<?> read) {
    boolean allFound =
        written.stream()
            .allMatch(a -> read.contains(a) || read.stream().anyMatch(b -> find(a, b) == null));
    return allFound ? sizes(written.size(), read.size()) : " lacks an element";
  }

  private String inElements(Collection<?> written, Collection<?> read) {
    Iterator<?> a = written.iterator();
    Iterator<?> b = read.iterator();
    for (int i = 0; a.hasNext() && b.hasNext(); i++) {
      String difference = find(a.next(), b.next());
      if (difference != null) {
        return "[" + i + "]" + difference;
      }
    }
    return sizes(written.size(), read.size());
  }

  private String inFields(Object written, Object read) {
    if (written instanceof Enum<?>) {
      return values(written, read);
    }
    for (Field field : fields(written.getClass())) {
      if (!field.trySetAccessible()) {
        return values(written, read); // a class of the JDK, whose equals has decided
      }
      try {
        String difference = find(field.get(written), field.get(read));
        if (difference != null) {
          return "." + field.getName() + difference;
        }
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    return written.getClass().getModule().isNamed() ? values(written, read) : null;
  }

  private static List<Field> fields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          fields.add(field);
        }
      }
    }
    return fields;
  }

  private static List<Object> elements(Object array) {
    return IntStream.range(0, Array.getLength(array)).mapToObj(i -> Array.get(array, i)).toList();
  }

  private static String sizes(int written, int read) {
    return written == read ? null : " had %d elements and has %d".formatted(written, read);
  }

  private static String values(Object written, Object read) {
    return " was '%s' and is '%s'".formatted(show(written), show(read));
  }

  /** Shortens a value for a message, and escapes what a terminal would not show. */
  public static String show(Object value) {
    String text = String.valueOf(value);
    var shown = new StringBuilder();
    text.chars()
        .limit(MAX_SHOWN)
        .forEach(
            c -> shown.append(c < ' ' || c > '~' ? "\\u%04X".formatted(c) : Character.toString(c)));
    return text.length() > MAX_SHOWN ? shown + "..." : shown.toString();
  }
}
