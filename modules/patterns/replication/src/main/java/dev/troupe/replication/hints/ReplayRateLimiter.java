package dev.troupe.replication.hints;

import java.time.Duration;

/** Limits the rate of replay to one target. Times are nanoseconds of a monotonic clock. */
final class ReplayRateLimiter {

  /** The permitted burst. Timers and acknowledgements are too coarse for an even rate. */
  private static final long BURST = Duration.ofMillis(200).toNanos();

  private final int bytesPerSecond;

  /** When the bytes sent so far would all have been sent at exactly the permitted rate. */
  private long paidUntil;

  ReplayRateLimiter(int bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  boolean allows(long now) {
    return paidUntil - now < BURST;
  }

  void used(long bytes, long now) {
    paidUntil = Math.max(paidUntil, now) + bytes * 1_000_000_000L / bytesPerSecond;
  }
}
