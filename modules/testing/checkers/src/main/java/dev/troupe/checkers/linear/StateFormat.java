package dev.troupe.checkers.linear;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Abbreviates long states. */
final class StateFormat {
  private static final int MAX_ELEMENTS = 8;

  private StateFormat() {}

  static String sequence(Sequence state, Numbering values) {
    return list(Arrays.stream(state.elements()), state.size(), values);
  }

  /**
   * Formats {@code [1 2 3]}. Of a long list it shows the last elements, which changed most
   * recently.
   */
  static String list(IntStream elements, int size, Numbering values) {
    String last =
        elements
            .skip(Math.max(0, size - MAX_ELEMENTS))
            .mapToObj(values::show)
            .collect(Collectors.joining(" "));
    return size > MAX_ELEMENTS ? "[… %s] (%d in all)".formatted(last, size) : "[" + last + "]";
  }
}
