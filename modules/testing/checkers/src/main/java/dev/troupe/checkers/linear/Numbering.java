package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.form.Values;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Numbers the JSON values of one history in order of first appearance, so that the search compares
 * integers. JSON null is {@link #NOTHING}. Numbers are compared as written: {@code 1} as an int and
 * as a long are the same value, but {@code 1.0} is a different one.
 */
public final class Numbering {
  /** JSON null: the value of a register that was never written. */
  public static final int NOTHING = 0;

  private static final int MAX_ELEMENTS = 8;

  private final Interner<String> texts = new Interner<>();

  public Numbering() {
    texts.number("null");
  }

  /** Returns the number of a value. A missing value counts as null. */
  public int of(JsonNode value) {
    return value.isMissingNode() ? NOTHING : texts.number(Values.key(value));
  }

  /** Returns the JSON text of the value with this number. */
  public String show(int number) {
    return texts.get(number);
  }

  /** Returns how many numbers have been assigned, counting from 0. */
  int size() {
    return texts.size();
  }

  /**
   * Formats {@code [1 2 3]}. Of a long list it shows the last elements, which changed most
   * recently.
   */
  String show(IntStream elements, int size) {
    String last =
        elements
            .skip(Math.max(0, size - MAX_ELEMENTS))
            .mapToObj(this::show)
            .collect(Collectors.joining(" "));
    return size > MAX_ELEMENTS ? "[… %s] (%d in all)".formatted(last, size) : "[" + last + "]";
  }

  /** Returns the numbers of the elements of a list. */
  List<Integer> ofEach(JsonNode list) {
    return list.valueStream().map(this::of).toList();
  }
}
