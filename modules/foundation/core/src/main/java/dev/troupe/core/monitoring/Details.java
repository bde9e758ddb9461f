package dev.troupe.core.monitoring;

import dev.troupe.text.Texts;

/** The details of an event: alternating names and values. */
record Details(Object... pairs) {

  /** Returns the value as one line of bounded length, or {@code ""} if it is absent. */
  String text(String name) {
    Object value = find(name);
    return value == null ? "" : Texts.oneLine(value.toString());
  }

  /** Returns the value, or NaN if it is absent or not a number. */
  double number(String name) {
    return find(name) instanceof Number number ? number.doubleValue() : Double.NaN;
  }

  private Object find(String name) {
    for (int i = 0; i + 1 < pairs.length; i += 2) {
      if (name.equals(pairs[i])) {
        return pairs[i + 1];
      }
    }
    return null;
  }
}
