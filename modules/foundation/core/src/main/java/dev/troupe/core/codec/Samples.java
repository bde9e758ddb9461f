package dev.troupe.core.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Makes up values of an application's records, to see how its code treats them. */
@API(status = API.Status.INTERNAL)
public final class Samples {
  private static final int MAX_DEPTH = 5;
  private static final int MAX_SMALL = 97;
  private static final int MAX_LARGE = 999_983;
  private static final int MAX_MONTHS = 499;
  private static final int MAX_DAYS = 19;

  /** Not the start of a month, day or hour, so that a function which truncates it changes it. */
  private static final ZonedDateTime FIRST_TIME = ZonedDateTime.parse("1971-03-09T13:47:23Z");

  /** The names of texts that constructors commonly limit to the codes of currencies. */
  private static final Pattern CURRENCY = Pattern.compile("[cC]urrency");

  private static final List<Object> OTHERS =
      List.of(
          1.0,
          true,
          BigDecimal.ONE,
          BigInteger.ONE,
          Currency.getInstance("EUR"),
          Duration.ofSeconds(1),
          Optional.empty(),
          List.of(),
          new TreeSet<>(),
          new TreeMap<>());

  /** More varied values tell more functions apart, and fewer constructors accept them. */
  private enum Variety {
    /** Large numbers, distinct dates, and filled lists and optionals. */
    HIGH,
    /** Small numbers, ascending dates, and filled lists. */
    MEDIUM,
    /** Ascending numbers from 1, ascending dates, and empty containers. */
    LOW
  }

  private Samples() {}

  /**
   * Returns whether a record's constructor rejects null for a component. If it rejects all made-up
   * values of the others, nothing is known.
   */
  static Optional<Boolean> rejectsNull(Class<?> type, String component) {
    if (!type.isRecord()) {
      return Optional.of(false);
    }
    Object[] values = components(type, "", 0, Variety.LOW);
    for (Variety variety : List.of(Variety.LOW, Variety.MEDIUM)) {
      if (construct(type, values) == null) {
        values = components(type, "Data", 0, variety);
      }
    }
    boolean isAccepted = construct(type, values) != null;
    for (int i = 0; i < values.length; i++) {
      if (type.getRecordComponents()[i].getName().equals(component)) {
        values[i] = null;
      }
    }
    return isAccepted ? Optional.of(construct(type, values) == null) : Optional.empty();
  }

  /**
   * Returns a value whose texts, whole numbers, dates and UUIDs depend on the path of their field.
   * It is empty if the type is not supported, or rejects them.
   */
  public static <T> Optional<T> withDistinctFields(Class<T> type) {
    return Optional.ofNullable(sample(type, "Data", 0, Variety.HIGH, 0))
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** Returns a record in which only the components that its constructor limits are less varied. */
  private static @Nullable Object ofRecord(Class<?> type, String path, int depth, Variety variety) {
    Object[] wanted = components(type, path, depth, variety);
    for (Variety lower : EnumSet.range(variety, Variety.LOW)) {
      Object[] values = lower == variety ? wanted : components(type, path, depth, lower);
      if (construct(type, values) != null) {
        // Twice, since the start of a range can rise only after its end has.
        for (int i = 0; i < 2 * values.length; i++) {
          Object[] tried = values.clone();
          tried[i % values.length] = wanted[i % values.length];
          values = construct(type, tried) == null ? values : tried;
        }
        return construct(type, values);
      }
    }
    return null;
  }

  /**
   * @param path empty for simple values, which are equal for all components of a type
   */
  private static Object[] components(Class<?> type, String path, int depth, Variety variety) {
    RecordComponent[] all = type.getRecordComponents();
    Object[] values = new Object[all.length];
    var earlier = new ArrayList<Class<?>>();
    for (int i = 0; i < all.length; i++) {
      String inner = path.isEmpty() ? "" : path + "." + all[i].getName();
      int rank = path.isEmpty() ? 0 : Collections.frequency(earlier, all[i].getType());
      values[i] = component(all[i], inner, depth + 1, variety, rank);
      earlier.add(all[i].getType());
    }
    return values;
  }

  private static @Nullable Object construct(Class<?> type, Object[] values) {
    try {
      Constructor<?> canonical =
          type.getDeclaredConstructor(
              Stream.of(type.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new));
      return canonical.trySetAccessible() ? canonical.newInstance(values) : null;
    } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
      return null;
    }
  }

  private static @Nullable Object component(
      RecordComponent it, String path, int depth, Variety variety, int rank) {
    if (path.isEmpty() && it.getType() == String.class && CURRENCY.matcher(it.getName()).find()) {
      return "EUR";
    }
    if (it.getGenericType() instanceof ParameterizedType generic
        && generic.getActualTypeArguments()[0] instanceof Class<?> of) {
      if (it.getType() == Optional.class && variety == Variety.HIGH) {
        return Optional.ofNullable(sample(of, path, depth, variety, rank));
      } else if (it.getType() == List.class && variety != Variety.LOW) {
        return Stream.ofNullable(sample(of, path, depth, variety, rank)).toList();
      }
    }
    return sample(it.getType(), path, depth, variety, rank);
  }

  /**
   * Returns null if the type is not supported, or rejects the values.
   *
   * @param rank how many components of this type precede it in its record
   */
  private static @Nullable Object sample(
      Class<?> type, String path, int depth, Variety variety, int rank) {
    int number =
        switch (variety) {
          case HIGH -> 1 + Math.floorMod(path.hashCode(), MAX_LARGE);
          case MEDIUM -> 1 + Math.floorMod(path.hashCode(), MAX_SMALL);
          case LOW -> 1 + rank;
        };
    var time =
        (path.isEmpty() ? Instant.EPOCH.atZone(ZoneOffset.UTC) : FIRST_TIME)
            .plusMonths(variety == Variety.HIGH ? number % MAX_MONTHS : 0)
            .plusDays(variety == Variety.HIGH ? number % MAX_DAYS : rank);
    if (type == int.class || type == long.class || type == double.class) {
      return number;
    } else if (type.isPrimitive()) {
      return Array.get(Array.newInstance(type, 1), 0);
    } else if (type.isEnum()) {
      return Stream.of(type.getEnumConstants()).findFirst().orElse(null);
    } else if (type.isRecord()) {
      return depth < MAX_DEPTH ? ofRecord(type, path, depth, variety) : null;
    }
    Stream<Object> scalars =
        Stream.of(
            path.isEmpty() ? "1" : path,
            number,
            (long) number,
            new UUID(0, number),
            time,
            time.toLocalDate(),
            time.toLocalDateTime(),
            time.toOffsetDateTime(),
            time.toInstant());
    // Often optional and limited, such as a card's expiry, so the last resort is null.
    Stream<Object> periods =
        variety == Variety.LOW ? Stream.empty() : Stream.of(Year.from(time), YearMonth.from(time));
    return Stream.concat(Stream.concat(scalars, periods), OTHERS.stream())
        .filter(type::isInstance)
        .findFirst()
        .orElse(null);
  }
}
