package dev.troupe.core.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a value was modified in place, without serializing it. Records and the JDK's
 * value classes cannot change, so it remembers only which objects each map and collection holds.
 */
final class MutationCheck {
  /** For a value that may change unnoticed, such as a bean or an array. It never passes. */
  static final MutationCheck UNKNOWN = new MutationCheck(List.of());

  private static final MutationCheck IMMUTABLE = new MutationCheck(List.of());

  /** Ends the walk of a cycle, which a constructor may build from fields that are not stored. */
  private static final int MAX_DEPTH = 200;

  private static final List<Class<?>> VALUE_CLASSES =
      List.of(
          String.class,
          Long.class,
          Integer.class,
          Boolean.class,
          Double.class,
          Float.class,
          Short.class,
          Byte.class,
          Character.class,
          BigDecimal.class,
          BigInteger.class,
          UUID.class,
          URI.class,
          Locale.class,
          Currency.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** The fields through which an instance can reach a mutable object; absent if that is unknown. */
  private static final ClassValue<Optional<List<Field>>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
          if (!type.isRecord()) {
            return isImmutable(type) ? Optional.of(List.of()) : Optional.empty();
          }
          var fields =
              Stream.of(type.getDeclaredFields())
                  .filter(it -> !Modifier.isStatic(it.getModifiers()) && !isImmutable(it.getType()))
                  .toList();
          return Optional.of(fields).filter(it -> it.stream().allMatch(Field::trySetAccessible));
        }
      };

  private final List<Contents> containers;

  private MutationCheck(List<Contents> containers) {
    this.containers = containers;
  }

  /** Remembers what these values hold now. */
  static MutationCheck of(@Nullable Object... values) {
    var containers = new ArrayList<Contents>();
    for (Object value : values) {
      if (!collect(value, containers, 0)) {
        return UNKNOWN;
      }
    }
    return containers.isEmpty() ? IMMUTABLE : new MutationCheck(List.copyOf(containers));
  }

  /** Returns true only if the values are exactly as they were. */
  boolean passes() {
    for (int i = 0; i < containers.size(); i++) {
      if (!containers.get(i).isUnchanged()) {
        return false;
      }
    }
    return this != UNKNOWN;
  }

  /** Whether a map or collection of this class has no data beside its elements. */
  static boolean isPlainContainer(Class<?> type) {
    return type.getPackageName().startsWith("java.util")
        || type.getPackageName().equals("org.pcollections");
  }

  private static boolean isImmutable(Class<?> type) {
    return type.isPrimitive()
        || Enum.class.isAssignableFrom(type)
        || VALUE_CLASSES.contains(type)
        || (!type.isArray() && type.getPackageName().equals("java.time"));
  }

  /** Adds the containers in a value. Returns false if the value could change in another way. */
  private static boolean collect(@Nullable Object value, List<Contents> found, int depth) {
    if (value == null) {
      return true;
    } else if (depth > MAX_DEPTH) {
      return false;
    }
    var fields = FIELDS.get(value.getClass());
    if (fields.isPresent()) {
      for (Field field : fields.get()) {
        if (!collect(read(field, value), found, depth + 1)) {
          return false;
        }
      }
      return true;
    } else if (value instanceof Optional<?> optional) {
      return collect(optional.orElse(null), found, depth + 1);
    } else if ((value instanceof Map || value instanceof Collection)
        && isPlainContainer(value.getClass())) {
      var contents = new Contents(value);
      found.add(contents);
      for (Object element : contents.elements) {
        if (!collect(element, found, depth + 1)) {
          return false;
        }
      }
      return true;
    }
    return false;
  }

  private static @Nullable Object read(Field field, Object record) {
    try {
      return field.get(record);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " was made accessible", e);
    }
  }

  /** A map or a collection, with the objects that it held. */
  private static final class Contents {
    private final Object container;

    /** In the order of iteration. Those of a map are its keys and values in turns. */
    private final Object[] elements;

    Contents(Object container) {
      this.container = container;
      if (container instanceof Map<?, ?> map) {
        elements = new Object[2 * map.size()];
        int at = 0;
        for (var entry : map.entrySet()) {
          elements[at++] = entry.getKey();
          elements[at++] = entry.getValue();
        }
      } else {
        elements = ((Collection<?>) container).toArray();
      }
    }

    boolean isUnchanged() {
      int at = 0;
      if (container instanceof Map<?, ?> map) {
        for (var entry : map.entrySet()) {
          if (!held(at++, entry.getKey()) || !held(at++, entry.getValue())) {
            return false;
          }
        }
      } else {
        for (Object element : (Collection<?>) container) {
          if (!held(at++, element)) {
            return false;
          }
        }
      }
      return at == elements.length;
    }

    @SuppressWarnings("ReferenceEquality") // equal objects may have different JSON
    private boolean held(int position, @Nullable Object element) {
      return position < elements.length && elements[position] == element;
    }
  }
}
