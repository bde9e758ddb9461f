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

  /** An overload outlasts a gap between rejections, in which the mailbox only fills again. */
  private static final long QUIET = Duration.ofSeconds(5).toNanos();

  /** A longer time for one call is a pause of the JVM, which says nothing about the load. */
  private static final long MAX_INTERVAL = Duration.ofMillis(100).toNanos();

  private static final int SMOOTHING = 64;

  private final MonotonicClock clock;

  /** When each call in the mailbox was sent. */
  private final Queue<Long> waiting = new ArrayDeque<>();

  private long lastReceived = Long.MIN_VALUE;
  private long busySince;
  private long meanInterval;
  private long overloadedUntil = Long.MIN_VALUE;

  TrackerDelay(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Counts a call that is sent to the tracker. */
  synchronized void sent() {
    long now = clock.nanos();
    busySince = waiting.isEmpty() ? now : busySince;
    waiting.add(now);
  }

  synchronized void received() {
    long now = clock.nanos();
    long interval = now - Math.max(lastReceived, waiting.remove());
    meanInterval += (Math.min(MAX_INTERVAL, interval) - meanInterval) / SMOOTHING;
    lastReceived = now;
  }

  /**
   * Returns whether a new saga would be late.
   *
   * @param time the timeout of its caller
   * @param isLate gets the time that each step is expected to lose
   */
  synchronized boolean makesLate(Duration time, Predicate<Duration> isLate) {
    long now = clock.nanos();
    if (!isLate.test(Duration.ofNanos(perStep(time, now)))) {
      return false;
    }
    overloadedUntil = now + QUIET;
    return true;
  }

  /** A step waits twice: with its call, and with its outcome. */
  private long perStep(Duration time, long now) {
    long byRate = 2 * meanInterval * waiting.size();
    long byAge = waiting.isEmpty() ? 0 : 2 * (now - waiting.element());
    if (now < overloadedUntil) {
      return 2 * Math.max(byRate, byAge); // Without a margin, all would finish just too late.
    }
    // A cold JVM inflates the rate's estimate, and a pause the other. A burst's queue will shrink.
    boolean mayBeBurst = now - busySince < time.toNanos();
    return Math.min(byRate, byAge) / (mayBeBurst ? 2 : 1);
  }
}
