package dev.troupe.simulation.guard;

import java.time.Duration;

/**
 * Decides whether a step is blocked, from one sample of its thread per time limit. It uses no clock
 * or thread itself.
 */
final class StepWatch {

  /** The number of time limits allowed for a step that neither waits nor gets CPU time. */
  static final int STARVED = 12;

  /**
   * One sample.
   *
   * @param step the number of the current step; negative between steps
   * @param waits whether the thread is waiting for a lock, a signal or a timer
   * @param cpuNanos the thread's total CPU time
   */
  record Sample(long step, boolean waits, long cpuNanos) {}

  private final Duration limit;
  private long step = -1;
  private long cpuBefore;
  private int samples;

  StepWatch(Duration limit) {
    this.limit = limit;
  }

  /**
   * Returns whether a step that an earlier sample saw is waiting, has computed for the whole limit,
   * or has done neither for {@link #STARVED} limits. After returning true it starts measuring
   * again.
   */
  boolean isBlocked(Sample sample) {
    boolean same = sample.step() >= 0 && sample.step() == step;
    boolean blocked =
        same
            && (sample.waits()
                || sample.cpuNanos() - cpuBefore >= limit.toNanos()
                || ++samples >= STARVED);
    if (!same || blocked) {
      step = sample.step();
      cpuBefore = sample.cpuNanos();
      samples = 0;
    }
    return blocked;
  }
}
