package dev.troupe.membership.live;

import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the total time for which this process was paused, by a signal or by garbage collection.
 * A dedicated thread polls the clock; when that thread could not run, nothing else could either.
 */
final class OwnPauses {

  private static final Duration TICK = Duration.ofMillis(100);

  /** Shorter gaps are ordinary scheduling delays. */
  private static final long SHORTEST = Duration.ofMillis(500).toNanos();

  private final MonotonicClock clock;
  private long ticked;
  private long total;

  OwnPauses(MonotonicClock clock) {
    this.clock = clock;
    this.ticked = clock.nanos();
  }

  /** Returns the instance that monitors this process. */
  static OwnPauses ofThisProcess() {
    return Watch.PAUSES;
  }

  /** Starts the thread lazily, on first use. */
  private static final class Watch {
    private static final OwnPauses PAUSES = new OwnPauses(System::nanoTime);

    static {
      Thread.ofPlatform().daemon().name("own-pauses").start(PAUSES::poll);
    }
  }

  private void poll() {
    while (true) {
      LockSupport.parkNanos(TICK.toNanos());
      tick();
    }
  }

  synchronized void tick() {
    long now = clock.nanos();
    total = total(now);
    ticked = now;
  }

  /**
   * Returns the total in nanoseconds. It includes a pause that has just ended, because other
   * threads may resume before the polling thread.
   *
   * @param now a reading of the clock
   */
  synchronized long total(long now) {
    long still = now - ticked;
    return still < SHORTEST ? total : total + still;
  }
}
