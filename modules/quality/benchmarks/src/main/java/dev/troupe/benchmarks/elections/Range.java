package dev.troupe.benchmarks.elections;

import java.time.Duration;
import java.util.List;

/**
 * The range from which a member chooses its election timeout.
 *
 * @param shortest in milliseconds
 * @param longest in milliseconds
 */
record Range(int shortest, int longest) {

  /** The upper half of the figure, which varies the randomization range. */
  static final List<Range> RANDOMNESS =
      List.of(
          new Range(150, 150),
          new Range(150, 151),
          new Range(150, 155),
          new Range(150, 175),
          new Range(150, 200),
          new Range(150, 300));

  /** The lower half of the figure, which varies the timeout. */
  static final List<Range> LENGTH =
      List.of(
          new Range(12, 24),
          new Range(25, 50),
          new Range(50, 100),
          new Range(100, 200),
          new Range(150, 300));

  /** Returns half the minimum timeout, as in the paper. */
  Duration heartbeat() {
    return Duration.ofMillis(shortest).dividedBy(2);
  }

  @Override
  public String toString() {
    return shortest + "–" + longest + " ms";
  }
}
