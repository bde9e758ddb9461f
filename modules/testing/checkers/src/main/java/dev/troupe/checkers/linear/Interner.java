package dev.troupe.checkers.linear;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Numbers distinct objects from 0, in order of first appearance. */
final class Interner<T> {
  private final Map<T, Integer> numbers = new LinkedHashMap<>();
  private final List<T> objects = new ArrayList<>();

  int number(T object) {
    Integer known = numbers.putIfAbsent(object, objects.size());
    if (known != null) {
      return known;
    }
    objects.add(object);
    return objects.size() - 1;
  }

  T get(int number) {
    return objects.get(number);
  }

  int size() {
    return objects.size();
  }
}
