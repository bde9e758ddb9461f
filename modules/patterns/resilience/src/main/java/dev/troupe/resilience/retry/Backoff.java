package dev.troupe.resilience.retry;

import dev.troupe.core.extension.RetryPolicy;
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
    return RetryPolicy.backoff(first, factor, most, jitter, attempt, draw);
  }
}
