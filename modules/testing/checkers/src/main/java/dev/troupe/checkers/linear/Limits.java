package dev.troupe.checkers.linear;

import java.time.Duration;

/**
 * Limits of the search, beyond which the verdict is unknown. Deciding linearizability is
 * NP-complete (Gibbons and Korach, 1997), so some histories exceed any limit.
 *
 * @param steps the transitions tried and configurations compared, per key; the same history stops
 *     at the same step on every machine
 * @param bytes the approximate memory for visited configurations, per key
 * @param time for all keys together, on the clock given to {@link Linearizability}; ignored without
 *     a clock
 */
public record Limits(long steps, long bytes, Duration time) {
  /** 200 million steps and 256 MiB per key, and two minutes in total. */
  public static final Limits DEFAULT = new Limits(200_000_000L, 256L << 20, Duration.ofMinutes(2));

  /** The largest memory limit that the search can address: 8 GiB. */
  public static final long MOST_BYTES = 8L << 30;

  public Limits {
    if (steps < 1 || bytes < 1 || !time.isPositive()) {
      throw new IllegalArgumentException(
          "steps %d, bytes %d, time %s: each limit must be positive".formatted(steps, bytes, time));
    }
    if (bytes > MOST_BYTES) {
      throw new IllegalArgumentException(
          "bytes %d: at most %d can be addressed".formatted(bytes, MOST_BYTES));
    }
  }
}
