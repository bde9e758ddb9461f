package dev.troupe.time.bounded;

import java.time.Duration;
import java.time.Instant;

/**
 * A reading of a clock with a bounded error: the true time lies within the interval.
 *
 * @param earliest the earliest possible true time
 * @param latest the latest possible true time
 */
public record TimeInterval(Instant earliest, Instant latest) {

  /**
   * @throws IllegalArgumentException if {@code latest} is before {@code earliest}
   */
  public TimeInterval {
    if (latest.isBefore(earliest)) {
      throw new IllegalArgumentException(
          "an interval cannot begin at %s and end at %s".formatted(earliest, latest));
    }
  }

  /**
   * Returns the interval around a clock reading.
   *
   * @param error the clock's maximum error in either direction
   */
  public static TimeInterval around(Instant now, Duration error) {
    return new TimeInterval(now.minus(error), now.plus(error));
  }

  /** Returns whether this interval is certainly before the other. */
  public boolean isBefore(TimeInterval other) {
    return latest.isBefore(other.earliest);
  }

  /** Returns whether {@code time} has certainly passed, whichever clock it was read from. */
  public boolean isAfter(Instant time) {
    return earliest.isAfter(time);
  }

  /** Returns whether the intervals overlap, so that their order is unknown. */
  public boolean overlaps(TimeInterval other) {
    return !isBefore(other) && !other.isBefore(this);
  }
}
