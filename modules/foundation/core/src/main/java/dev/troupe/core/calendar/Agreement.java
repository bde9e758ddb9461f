package dev.troupe.core.calendar;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * What a node knows about the time. Immutable. Every clock is given by its <i>origin</i>: what it
 * showed, in epoch milliseconds, when this node's monotonic clock was zero.
 *
 * @param origin that of the calendar. Until it is agreed, that of this node's wall clock
 * @param step a different time that the clocks have begun to show
 */
record Agreement(long origin, boolean isAgreed, Optional<Step> step) {

  /** Clocks that differ by more than this disagree. */
  static final long TOLERANCE_MILLIS = Duration.ofSeconds(10).toMillis();

  /** A smaller difference is an error of the measurement. */
  private static final long NOISE_MILLIS = 100;

  private static final long STEP_DELAY_MILLIS = Duration.ofMinutes(1).toMillis();

  /** A single node has no other clock that could contradict its own. */
  private static final long SINGLE_STEP_DELAY_MILLIS = Duration.ofMinutes(10).toMillis();

  /**
   * @param since on the monotonic clock, in milliseconds
   */
  record Step(long origin, long since) {}

  /** Another node's wall clock, and its calendar if that is agreed. */
  record Reading(long wall, Optional<Long> calendar) {}

  /**
   * Returns the agreement after a round of readings.
   *
   * @param own this node's wall clock
   * @param isSingle whether there are no other voters
   * @param now on the monotonic clock, in milliseconds
   */
  Agreement after(long own, List<Reading> others, boolean isSingle, long now) {
    if (others.isEmpty() && !isSingle) {
      return isAgreed ? this : new Agreement(closest(origin, own, own), false, Optional.empty());
    }
    long[] walls =
        LongStream.concat(LongStream.of(own), others.stream().mapToLong(Reading::wall))
            .sorted()
            .toArray();
    long low = walls[(walls.length - 1) / 2];
    long high = walls[walls.length / 2];
    if (!isAgreed) {
      Optional<Long> first =
          high - low <= TOLERANCE_MILLIS
              ? Optional.of(own)
              : others.stream().flatMap(it -> it.calendar().stream()).findFirst();
      return first.map(it -> agreed(closest(it, low, high))).orElse(this);
    }
    long next = closest(origin, low, high); // If the clocks are evenly divided, the time stays.
    if (Math.abs(next - origin) <= TOLERANCE_MILLIS) {
      return agreed(next);
    }
    Step seen =
        step.filter(it -> Math.abs(it.origin - next) <= TOLERANCE_MILLIS)
            .orElse(new Step(next, now));
    return now - seen.since >= (isSingle ? SINGLE_STEP_DELAY_MILLIS : STEP_DELAY_MILLIS)
        ? agreed(next)
        : new Agreement(origin, true, Optional.of(seen));
  }

  private static long closest(long current, long low, long high) {
    long inRange = Math.clamp(current, low, high);
    return Math.abs(inRange - current) <= NOISE_MILLIS ? current : inRange;
  }

  private static Agreement agreed(long origin) {
    return new Agreement(origin, true, Optional.empty());
  }
}
