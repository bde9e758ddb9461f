package dev.troupe.simulation.kernel;

import org.apiguardian.api.API;

/**
 * An interned string of a trace, such as a node name or an actor path. The trace hashes the text
 * once and afterwards only its number.
 */
@API(status = API.Status.INTERNAL)
public class Label implements CharSequence {

  private final int number;
  private final String text;

  Label(int number, String text) {
    this.number = number;
    this.text = text;
  }

  /** For subclasses that are their own label, which saves a dereference on hot paths. */
  protected Label(Loop loop, String text) {
    this(loop.define(text), text);
  }

  final int number() {
    return number;
  }

  @Override
  public final int length() {
    return text.length();
  }

  @Override
  public final char charAt(int index) {
    return text.charAt(index);
  }

  @Override
  public final CharSequence subSequence(int start, int end) {
    return text.subSequence(start, end);
  }

  @Override
  public final String toString() {
    return text;
  }
}
