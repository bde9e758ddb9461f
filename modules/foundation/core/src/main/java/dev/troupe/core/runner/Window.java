package dev.troupe.core.runner;

import java.util.concurrent.TimeUnit;

/**
 * The number of permits that a dependency can serve in time. Each timeout takes one away, and
 * successes return them. Durations are in nanoseconds.
 *
 * <p>The user's client usually gives up before Troupe does, with an exception of its own. So slow
 * failures also count as timeouts once several have come in a row, which errors at random do not.
 */
final class Window {
  private static final long SLOW = TimeUnit.MILLISECONDS.toNanos(500);
  private static final int IN_A_ROW = 5;

  private final int permits;
  private double size;

  /** Half of the size at which queueing has last caused timeouts, or what has worked since. */
  private double safeSize;

  /** Whether calls have timed out since the last success with headroom. */
  private boolean isFalling;

  /** Whether a queue caused the last timeouts. Their calls then delay even a single one. */
  private boolean hasQueued;

  /** The moving average of the successes' latencies; 0 before the first. */
  private double latency;

  /** The latency without queueing: the lowest average since a call was alone. */
  private double baseline;

  /** After how long a call has last timed out, unless a success has taken longer since. */
  private long observedTimeout = Long.MAX_VALUE;

  private long slowFailures;

  Window(int permits) {
    this.permits = permits;
    this.size = permits;
    this.safeSize = permits;
  }

  double size() {
    return size;
  }

  boolean isLoweredByQueueing() {
    return hasQueued && size < permits;
  }

  void failed(long duration, long timeout) {
    if (duration < timeout && (duration < SLOW || ++slowFailures < IN_A_ROW)) {
      return;
    }
    observedTimeout = duration;
    // A dependency that hangs shows no queue first, and keeps its safe size.
    if (!isFalling) {
      hasQueued = latency > 0.7 * (double) duration && !hasHeadroom(latency, timeout);
      safeSize = hasQueued ? size / 2 : safeSize;
    }
    isFalling = true;
    size = Math.max(1, size - 1);
  }

  /**
   * Each round of calls doubles the window up to its safe size, and then adds one permit. Without
   * headroom it adds only a quarter of a permit, which keeps a wrong baseline from lasting.
   */
  void succeeded(long duration, long timeout) {
    boolean isUnqueued = (size <= 1 && !hasQueued) || latency == 0;
    latency = isUnqueued ? (double) duration : latency + ((double) duration - latency) / 4;
    baseline = isUnqueued ? latency : Math.min(baseline, latency);
    slowFailures = 0;
    if (duration > observedTimeout) {
      observedTimeout = Long.MAX_VALUE;
    }
    boolean hasHeadroom = hasHeadroom(Math.max(latency, (double) duration), timeout);
    double step = size < safeSize ? 1 : 1 / size;
    size = Math.min(permits, size + (hasHeadroom ? step : 0.25 / size));
    if (hasHeadroom) {
      isFalling = false;
      safeSize = Math.max(safeSize, size - 1);
    }
  }

  /** Returns whether queueing uses at most a third of the time that the timeouts leave for it. */
  private boolean hasHeadroom(double duration, long timeout) {
    double spare = Math.max(0, (double) Math.min(timeout, observedTimeout) - baseline);
    return duration - baseline <= spare / 3;
  }
}
