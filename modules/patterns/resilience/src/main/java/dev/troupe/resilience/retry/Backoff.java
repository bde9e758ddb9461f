package dev.troupe.resilience.retry;

import java.time.Duration;

/**
 * Exponential backoff with jitter. The jitter keeps callers that failed together from retrying
 * together.
 *
 * @param first the first delay, before jitter
 * @param factor by which each delay grows; at least 1
 * @param most the maximum delay
 * @param jitter the fraction by which a delay may be shortened, from 0 to 1
 */
public record Backoff(Duration first, double factor, Duration most, double jitter) {

  /**
   * Returns the delay after an attempt.
   *
   * @param attempt its number, from 1
   * @param draw a random number from 0, inclusive, to 1, exclusive
   */
  public Duration delay(int attempt, double draw) {
    double whole = first.toNanos() * StrictMath.pow(factor, attempt - 1.0);
    double capped = Math.min(most.toNanos(), whole);
    return Duration.ofNanos((long) (capped * (1 - jitter + jitter * draw)));
  }
}
