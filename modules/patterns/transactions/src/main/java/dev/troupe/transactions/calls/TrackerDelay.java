package dev.troupe.transactions.calls;

import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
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

  /** When each call in the mailbox was sent. */
  private final Queue<Long> waiting = new ArrayDeque<>();

  private long lastReceived = Long.MIN_VALUE;
  private long meanInterval;
  private long overloadedUntil = Long.MIN_VALUE;

  TrackerDelay(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Counts a call that is sent to the tracker. */
  synchronized void sent() {
    waiting.add(clock.nanos());
  }

  synchronized void received() {
    long now = clock.nanos();
    long interval = now - Math.max(lastReceived, waiting.remove());
    meanInterval += (Math.min(MAX_INTERVAL, interval) - meanInterval) / SMOOTHING;
    lastReceived = now;
  }

  /**
   * Returns whether a new saga would be late. A burst gets the lower of two estimates. While sagas
   * keep being rejected, twice the higher one applies, or all that are admitted would finish just
   * too late.
   *
   * @param isLate gets the time that each step is expected to lose
   */
  synchronized boolean makesLate(Predicate<Duration> isLate) {
    long now = clock.nanos();
    long byRate = meanInterval * waiting.size();
    long byAge = waiting.isEmpty() ? 0 : now - waiting.element();
    long wait = now < overloadedUntil ? 2 * Math.max(byRate, byAge) : Math.min(byRate, byAge);
    if (!isLate.test(Duration.ofNanos(WAITS_PER_STEP * wait))) {
      return false;
    }
    overloadedUntil = now + QUIET;
    return true;
  }
}
