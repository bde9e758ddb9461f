package dev.troupe.core.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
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
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a record's constructor rejects null for a component, by calling it with simple
 * values, once with that component and once without. If it rejects those values, nothing is known.
 */
final class NullProbe {
  private static final int MAX_DEPTH = 5;

  private static final List<Object> SAMPLES =
      List.of(
          "1",
          1,
          1L,
          1.0,
          true,
          BigDecimal.ONE,
          BigInteger.ONE,
          new UUID(0, 1),
          Currency.getInstance("EUR"),
          Instant.EPOCH,
          LocalDate.EPOCH,
          LocalDate.EPOCH.atStartOfDay(),
          Instant.EPOCH.atOffset(ZoneOffset.UTC),
          Instant.EPOCH.atZone(ZoneOffset.UTC),
          Duration.ofSeconds(1),
          Optional.empty(),
          List.of(),
          new TreeSet<>(),
          new TreeMap<>());

  private NullProbe() {}

  static boolean rejectsNull(Class<?> type, String component) {
    return type.isRecord()
        && construct(type, "", 0) != null
        && construct(type, component, 0) == null;
  }

  private static @Nullable Object construct(Class<?> type, String omitted, int depth) {
    RecordComponent[] components = type.getRecordComponents();
    Object[] values =
        Stream.of(components)
            .map(it -> it.getName().equals(omitted) ? null : sample(it.getType(), depth + 1))
            .toArray();
    try {
      Constructor<?> canonical =
          type.getDeclaredConstructor(
              Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      return canonical.trySetAccessible() ? canonical.newInstance(values) : null;
    } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
      return null;
    }
  }

  private static @Nullable Object sample(Class<?> type, int depth) {
    if (type == int.class || type == long.class || type == double.class) {
      return 1;
    } else if (type.isPrimitive()) {
      return Array.get(Array.newInstance(type, 1), 0);
    } else if (type.isEnum()) {
      return Stream.of(type.getEnumConstants()).findFirst().orElse(null);
    } else if (type.isRecord()) {
      return depth < MAX_DEPTH ? construct(type, "", depth) : null;
    }
    return SAMPLES.stream().filter(type::isInstance).findFirst().orElse(null);
  }
}
