package dev.troupe.time.lamport;

import java.util.Comparator;

/**
 * A Lamport timestamp: a counter that increases with every local event and received message, and
 * the name of the node that issued it. The node breaks ties, so timestamps are totally ordered.
 *
 * @param counter 0 or more
 */
public record LamportTime(long counter, String node) implements Comparable<LamportTime> {

  private static final Comparator<LamportTime> ORDER =
      Comparator.comparingLong(LamportTime::counter).thenComparing(LamportTime::node);

  /**
   * @throws IllegalArgumentException if the counter is negative
   */
  public LamportTime {
    if (counter < 0) {
      throw new IllegalArgumentException("a counter is 0 or more, not " + counter);
    }
  }

  /** Returns a node's time before its first event. */
  public static LamportTime zero(String node) {
    return new LamportTime(0, node);
  }

  /** Returns the timestamp of the next local event. */
  public LamportTime next() {
    return new LamportTime(Math.incrementExact(counter), node);
  }

  /**
   * Returns the timestamp for the receipt of a message that carries the timestamp {@code heard}.
   */
  public LamportTime next(LamportTime heard) {
    return new LamportTime(Math.incrementExact(Math.max(counter, heard.counter)), node);
  }

  @Override
  public int compareTo(LamportTime other) {
    return ORDER.compare(this, other);
  }
}
