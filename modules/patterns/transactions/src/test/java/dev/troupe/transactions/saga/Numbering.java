package dev.troupe.transactions.saga;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives equal values the same number, so that a state can be a short list of numbers. */
final class Numbering<T> {
  private final Map<T, Integer> numbers = new LinkedHashMap<>();
  private final List<T> values = new ArrayList<>();

  Integer of(T value) {
    return numbers.computeIfAbsent(
        value,
        added -> {
          values.add(added);
          return values.size() - 1;
        });
  }

  T get(int number) {
    return values.get(number);
  }

  int size() {
    return values.size();
  }
}
