package dev.troupe.core.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Makes up values of an application's records, to see how its code treats them. */
@API(status = API.Status.INTERNAL)
public final class Samples {
  private static final int MAX_DEPTH = 5;
  private static final int MAX_NUMBER = 97;
  private static final int MAX_LONG = 999_983;

  private static final List<Object> OTHERS =
      List.of(
          1.0,
          true,
          BigDecimal.ONE,
          BigInteger.ONE,
          Currency.getInstance("EUR"),
          LocalDate.EPOCH.atStartOfDay(),
          Instant.EPOCH.atOffset(ZoneOffset.UTC),
          Instant.EPOCH.atZone(ZoneOffset.UTC),
          Duration.ofSeconds(1),
          Optional.empty(),
          List.of(),
          new TreeSet<>(),
          new TreeMap<>());

  private Samples() {}

  /**
   * Returns whether a record's constructor rejects null for a component. If it rejects the simple
   * values of the others, nothing is known.
   */
  static boolean rejectsNull(Class<?> type, String component) {
    return type.isRecord()
        && construct(type, "", "", 0) != null
        && construct(type, component, "", 0) == null;
  }

  /**
   * Returns a value whose texts, whole numbers, dates and UUIDs depend only on the path of their
   * field. It is empty if the type is not supported, or rejects them.
   */
  public static <T> Optional<T> withDistinctFields(Class<T> type) {
    return Optional.ofNullable(sample(type, "Data", 0)).filter(type::isInstance).map(type::cast);
  }

  /**
   * @param path empty for simple values
   */
  private static @Nullable Object construct(Class<?> type, String omitted, String path, int depth) {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      String name = components[i].getName();
      String inner = path.isEmpty() ? "" : path + "." + name;
      values[i] = name.equals(omitted) ? null : component(components[i], inner, depth + 1);
    }
    try {
      Constructor<?> canonical =
          type.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      return canonical.trySetAccessible() ? canonical.newInstance(values) : null;
    } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
      return null;
    }
  }

  private static @Nullable Object component(RecordComponent it, String path, int depth) {
    if (!path.isEmpty()
        && it.getGenericType() instanceof ParameterizedType generic
        && generic.getActualTypeArguments()[0] instanceof Class<?> of) {
      Optional<Object> element = Optional.ofNullable(sample(of, path, depth));
      if (it.getType() == Optional.class) {
        return element;
      } else if (it.getType() == List.class) {
        return element.stream().toList();
      }
    }
    return sample(it.getType(), path, depth);
  }

  private static @Nullable Object sample(Class<?> type, String path, int depth) {
    int number = 1 + Math.floorMod(path.hashCode(), MAX_NUMBER);
    // An int may be a quantity that its constructor limits, and a long an id that is hashed.
    long large = 1L + Math.floorMod(path.hashCode(), MAX_LONG);
    if (type == int.class || type == double.class) {
      return number;
    } else if (type == long.class) {
      return large;
    } else if (type.isPrimitive()) {
      return Array.get(Array.newInstance(type, 1), 0);
    } else if (type.isEnum()) {
      return Stream.of(type.getEnumConstants()).findFirst().orElse(null);
    } else if (type.isRecord()) {
      return depth < MAX_DEPTH ? construct(type, "", path, depth) : null;
    }
    Stream<Object> scalars =
        Stream.of(
            path.isEmpty() ? "1" : path,
            number,
            large,
            new UUID(0, large),
            LocalDate.ofEpochDay(number - 1L),
            Instant.ofEpochSecond(large - 1));
    return Stream.concat(scalars, OTHERS.stream())
        .filter(type::isInstance)
        .findFirst()
        .orElse(null);
  }
}
