package dev.troupe.checkers.linear;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.form.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers the JSON values of one history in order of first appearance, so that the search compares
 * integers. JSON null is {@link #NOTHING}. Numbers are compared as written: {@code 1} as an int and
 * as a long are the same value, but {@code 1.0} is a different one.
 */
public final class Numbering {
  /** JSON null: the value of a register that was never written. */
  public static final int NOTHING = 0;

  private final Map<String, Integer> numbers = new LinkedHashMap<>();
  private final List<String> texts = new ArrayList<>();

  public Numbering() {
    number("null");
  }

  /** Returns the number of a value. A missing value counts as null. */
  public int of(JsonNode value) {
    return value.isMissingNode() ? NOTHING : number(Values.key(value));
  }

  /** Returns the JSON text of the value with this number. */
  public String show(int number) {
    return texts.get(number);
  }

  /** Returns how many numbers have been assigned, counting from 0. */
  int size() {
    return texts.size();
  }

  private int number(String text) {
    Integer known = numbers.putIfAbsent(text, texts.size());
    if (known != null) {
      return known;
    }
    texts.add(text);
    return texts.size() - 1;
  }
}
