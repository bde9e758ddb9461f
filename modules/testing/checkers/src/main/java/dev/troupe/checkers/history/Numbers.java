package dev.troupe.checkers.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;

/**
 * Makes JSON values in which a number is what it counts, not how it is written: {@code 3.0} and
 * {@code 3e0} are 3. Tables, Lua and Python write whole numbers so, and a value that was written as
 * one and read as the other is the same.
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
