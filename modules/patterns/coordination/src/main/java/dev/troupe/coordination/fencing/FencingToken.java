package dev.troupe.coordination.fencing;

import dev.troupe.time.generation.Generation;

/**
 * A number that increases with every change of the holder, such as a leader's term.
 *
 * @param number at least 1, or 0 for {@link #NONE}
 */
public record FencingToken(long number) implements Comparable<FencingToken> {

  /** The token before the first holder. */
  public static final FencingToken NONE = new FencingToken(0);

  public static FencingToken of(Generation generation) {
    return new FencingToken(generation.number());
  }

  @Override
  public int compareTo(FencingToken other) {
    return Long.compare(number, other.number);
  }
}
