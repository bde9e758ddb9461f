package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;

/**
 * Normalizes numbers, so that {@code 3.0} and {@code 3e0} equal 3. Spreadsheets, Lua and Python
 * write integers that way.
 */
final class Numbers extends JsonNodeFactory {
  private static final long serialVersionUID = 1;

  static final Numbers JSON = new Numbers();

  private Numbers() {
    super(true);
  }

  @Override
  public NumericNode numberNode(double number) {
    long whole = (long) number;
    if (whole != number || whole == Long.MAX_VALUE) {
      return super.numberNode(number);
    }
    return whole == (int) whole ? numberNode((int) whole) : numberNode(whole);
  }
}
