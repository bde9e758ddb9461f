package dev.troupe.simulation.network;

import java.util.random.RandomGenerator;

/**
 * When a sender retries after its packets were dropped.
 *
 * @param since when the first packet was dropped, in nanoseconds like the intervals
 */
record Retransmission(long since, long minInterval, long maxInterval) {

  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;

  /** Linux starts with 200 ms plus the round trip, rounded up to ticks of its timer. */
  static Retransmission ofData(long now, RandomGenerator random) {
    long timeout = random.nextLong(204 * MILLISECOND, 216 * MILLISECOND);
    return new Retransmission(now, timeout, 120 * SECOND);
  }

  /** Artery abandons an attempt to connect after a few seconds, so no backoff builds up. */
  static Retransmission ofHandshake(long now) {
    return new Retransmission(now, SECOND, SECOND);
  }

  /** Returns the time of the next attempt, if one fails now. */
  long next(long now) {
    return now + Math.clamp(now - since, minInterval, maxInterval);
  }
}
