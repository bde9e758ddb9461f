package dev.troupe.checkers.linear;

import java.util.Locale;
import java.util.function.LongSupplier;

/** The remaining limits of one search. */
final class Budget {
  /** The number of steps between two readings of the clock. */
  private static final int BETWEEN_LOOKS = 4096;

  private final long maxSteps;
  private final long maxBytes;
  private final long deadline;
  private final LongSupplier clock;
  private long steps;
  private long nextLook = BETWEEN_LOOKS;
  private String exceeded = "";

  Budget(long maxSteps, long maxBytes, long deadline, LongSupplier clock) {
    this.maxSteps = maxSteps;
    this.maxBytes = maxBytes;
    this.deadline = deadline;
    this.clock = clock;
  }

  static Budget unlimited() {
    return new Budget(Long.MAX_VALUE, Long.MAX_VALUE, 0, () -> 0);
  }

  void step() {
    steps++;
  }

  /** Returns whether a search that uses this many bytes must stop. */
  boolean exceeded(long bytes) {
    if (steps > maxSteps) {
      exceeded = String.format(Locale.ROOT, "the limit of %,d steps", maxSteps);
    } else if (bytes > maxBytes) {
      exceeded = String.format(Locale.ROOT, "the memory limit of %,d bytes", maxBytes);
    } else if (steps > nextLook) {
      nextLook = steps + BETWEEN_LOOKS;
      if (clock.getAsLong() - deadline > 0) {
        exceeded = "the time limit";
      }
    }
    return !exceeded.isEmpty();
  }

  /**
   * Describes the limit that stopped the search, such as {@code the limit of 1,000 steps}; empty if
   * none did.
   */
  String exceeded() {
    return exceeded;
  }

  long steps() {
    return steps;
  }

  /** Returns a budget of at most {@code maxSteps} steps for a further search. */
  Budget part(long maxSteps) {
    return new Budget(maxSteps, maxBytes, deadline, clock);
  }
}
