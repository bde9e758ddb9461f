package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonPointer;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Compares a value with the copy that was read back from its JSON. */
final class RoundTrip {
  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .map(RecordComponent::getAccessor)
              .filter(it -> !it.isAnnotationPresent(JsonIgnore.class) && it.trySetAccessible())
              .toList();
        }
      };

  /** The {@link TypeHints} that would remove differences, inner ones first. */
  final Map<String, String> hints = new LinkedHashMap<>();

  /** Describes one difference, if there are any. */
  Optional<String> difference = Optional.empty();

  private final Fields fields;

  /** Whether a loss counts even if the application has configured it. */
  private final boolean isExact;

  /** The accessors, keys and indexes that lead to the current value. */
  private final Deque<Object> path = new ArrayDeque<>();

  /**
   * @throws IllegalArgumentException if a sorted collection would change its order
   */
  RoundTrip(Codec<?> codec, Object written, Object read) throws ReflectiveOperationException {
    this.fields = new Fields(codec.mapper());
    this.isExact = codec.use() == Codec.Use.EXACT;
    compare(written, read);
  }

  private void compare(Object step, Object written, Object read)
      throws ReflectiveOperationException {
    if (written == read) {
      return; // such as an element that an IncrementalCodec has not parsed again
    }
    path.addLast(step);
    compare(written, read);
    path.removeLast();
  }

  private void compare(Object written, Object read) throws ReflectiveOperationException {
    if (written == null || read == null) {
      if (isExact && written != null) {
        differs("reads back as null");
      }
    } else if (written instanceof Record && written.getClass() == read.getClass()) {
      for (Method accessor : ACCESSORS.get(written.getClass())) {
        compare(accessor, accessor.invoke(written), accessor.invoke(read));
      }
    } else if (written instanceof Optional<?> one && read instanceof Optional<?> other) {
      compare(one.orElse(null), other.orElse(null));
    } else if (written instanceof Object[] one && read instanceof Object[] other) {
      compare(Arrays.asList(one), Arrays.asList(other));
    } else if (written instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      compareOrders(one, other);
      var copies = other.entrySet().iterator();
      for (var entry : one.entrySet()) {
        var copy = copies.hasNext() ? copies.next() : null; // usually saves the lookup
        Object value =
            copy != null && copy.getKey().equals(entry.getKey())
                ? copy.getValue()
                : other.get(entry.getKey());
        if (value == null && one.size() == other.size() && !other.containsKey(entry.getKey())) {
          differs("has keys of " + entry.getKey().getClass() + " that read back differently");
        }
        compare(entry.getKey(), entry.getValue(), value);
      }
    } else if (written instanceof Collection<?> one && read instanceof Collection<?> other) {
      compareOrders(one, other);
      compareElements(one, other);
    } else if (written.getClass() != read.getClass() && !written.equals(read)) {
      changesClass(written, read);
    } else if (isExact && !written.equals(read) && isJdkValue(written.getClass())) {
      differs(
          "has a %s that reads back with another value".formatted(written.getClass().getName()));
    }
  }

  private static boolean isJdkValue(Class<?> type) throws NoSuchMethodException {
    return type.getClassLoader() == null
        && type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
  }

  private void compareElements(Collection<?> written, Collection<?> read)
      throws ReflectiveOperationException {
    if (written instanceof Set && written.equals(read) || written instanceof PriorityQueue) {
      return; // Their elements need not pair up by position.
    }
    var copies = read.iterator();
    int index = 0;
    for (Object element : written) {
      compare(index++, element, copies.hasNext() ? copies.next() : null);
    }
    boolean isDeclaredCollection =
        path.peekLast() instanceof Method field && field.getReturnType() != Object.class;
    if (written instanceof Set && !(read instanceof Set) && !isDeclaredCollection) {
      changesClass(written, read);
    }
  }

  private void compareOrders(Object written, Object read) {
    var order = orderOf(written);
    var other = orderOf(read);
    if (order == null
        || order == Comparator.naturalOrder()
        || other != null && other != Comparator.naturalOrder()) {
      return; // In the last case, a hint or the record's constructor has set it.
    }
    String loss =
        "would lose its comparator: sort it in its record's constructor, or declare a List";
    TypeHints.ofOrder(order)
        .ifPresentOrElse(
            hint -> {
              hints.put(pointer(), hint);
              differs(loss);
            },
            () -> {
              if (other != null) {
                throw new IllegalArgumentException(field() + " " + loss);
              }
            });
  }

  /** Returns null if the collection is not sorted. */
  private static Comparator<?> orderOf(Object collection) {
    Comparator<?> natural = Comparator.naturalOrder();
    return switch (collection) {
      case SortedMap<?, ?> map -> Objects.requireNonNullElse(map.comparator(), natural);
      case SortedSet<?> set -> Objects.requireNonNullElse(set.comparator(), natural);
      case PriorityQueue<?> queue -> Objects.requireNonNullElse(queue.comparator(), natural);
      default -> null;
    };
  }

  private void changesClass(Object written, Object read) {
    TypeHints.ofClass(written).ifPresent(hint -> hints.put(pointer(), hint));
    differs(
        "has a %s that reads back as a %s: declare its type, or add @JsonTypeInfo"
            .formatted(written.getClass().getName(), read.getClass().getName()));
  }

  private void differs(String how) {
    difference = difference.or(() -> Optional.of(field() + " " + how));
  }

  /** Names no map key, which may be personal data. */
  private String field() {
    for (Object step : path.reversed()) {
      if (step instanceof Method it) {
        return it.getDeclaringClass().getSimpleName() + "." + it.getName();
      }
    }
    return "the value";
  }

  private String pointer() {
    var pointer = JsonPointer.empty();
    for (Object step : path) {
      pointer =
          pointer.appendProperty(step instanceof Method it ? fields.nameOf(it) : step.toString());
    }
    return pointer.toString();
  }
}
