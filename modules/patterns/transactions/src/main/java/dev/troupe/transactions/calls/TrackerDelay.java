package dev.troupe.transactions.calls;

import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Estimates how long steps wait in the mailbox of the {@link CallTracker}. All shards of a node
 * share that actor, so their work piles up there when the node lacks CPU time. Thread-safe.
 */
final class TrackerDelay {
  /** A step waits with its call, and again with its outcome. */
  private static final int WAITS_PER_STEP = 2;

  private static final long QUIET = Duration.ofSeconds(2).toNanos();

  /** A longer time for one call is a pause of the JVM, which says nothing about the load. */
  private static final long MAX_INTERVAL = Duration.ofMillis(100).toNanos();

  private static final int SMOOTHING = 64;

  private final MonotonicClock clock;
  private int waiting;
  private long busySince;
  private long meanInterval;
  private long overloadedUntil = Long.MIN_VALUE;

  TrackerDelay(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Counts a call that is sent to the tracker. */
  synchronized void sent() {
    if (waiting++ == 0) {
      busySince = clock.nanos();
    }
  }

  synchronized void received() {
    long now = clock.nanos();
    meanInterval += (Math.min(MAX_INTERVAL, now - busySince) - meanInterval) / SMOOTHING;
    busySince = now;
    waiting--;
  }

  /**
   * Returns whether a new saga would be late. A burst may use all of its time. While sagas keep
   * being rejected, the estimate is doubled, or all that are admitted would finish just too late.
   *
   * @param isLate gets the time that each step is expected to lose
   */
  synchronized boolean makesLate(Predicate<Duration> isLate) {
    long now = clock.nanos();
    int margin = now < overloadedUntil ? 2 : 1;
    if (!isLate.test(Duration.ofNanos(meanInterval * waiting * WAITS_PER_STEP * margin))) {
      return false;
    }
    overloadedUntil = now + QUIET;
    return true;
  }
}
