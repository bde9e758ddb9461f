package com.example.market;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Counts the references that Troupe keeps in actor systems. Unlike a heap's size, this is
 * repeatable.
 */
final class HeapHistogram {
  private static final List<String> OUTSIDE =
      List.of(
          "dev.troupe.simulation.",
          "com.example.",
          "com.typesafe.",
          "com.fasterxml.",
          "ch.qos.",
          "org.h2.",
          "org.apache.pekko.remote.HeartbeatHistory");

  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
              .flatMap(it -> Stream.of(it.getDeclaredFields()))
              .filter(it -> !Modifier.isStatic(it.getModifiers()) && !it.getType().isPrimitive())
              .filter(Field::trySetAccessible)
              .toList();
        }
      };

  private record Reference(Object target, String owner) {}

  private HeapHistogram() {}

  /**
   * Returns the number of references by the class of Troupe's or Pekko's that is nearest on the
   * path to them.
   */
  static Map<String, Integer> of(List<?> roots) {
    Map<String, Integer> counts = new TreeMap<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    var queue = new ArrayDeque<>(List.of(new Reference(roots, "roots")));
    while (!queue.isEmpty()) {
      Reference next = queue.remove();
      counts.merge(next.owner, 1, Integer::sum);
      String type = next.target.getClass().getName();
      if (OUTSIDE.stream().noneMatch(type::startsWith) && seen.add(next.target)) {
        String owner =
            type.startsWith("dev.troupe.") || type.startsWith("org.apache.pekko.")
                ? type
                : next.owner;

        references(next.target).stream()
            .filter(Objects::nonNull)
            .forEach(it -> queue.add(new Reference(it, owner)));
      }
    }
    return counts;
  }

  /** The JDK's fields are not accessible, so its containers are read through their interfaces. */
  private static Collection<?> references(Object object) {
    return switch (object) {
      case Object[] array -> Arrays.asList(array);
      case Object it when !it.getClass().getModule().isNamed() -> fields(it);
      case Map<?, ?> map -> Stream.concat(map.keySet().stream(), map.values().stream()).toList();
      case Collection<?> collection -> collection;
      case Optional<?> optional -> optional.stream().toList();
      case AtomicReference<?> reference -> Collections.singleton(reference.get());
      default -> List.of();
    };
  }

  private static List<Object> fields(Object object) {
    var values = new ArrayList<>();
    for (Field field : FIELDS.get(object.getClass())) {
      try {
        values.add(field.get(object));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }
    return values;
  }
}
