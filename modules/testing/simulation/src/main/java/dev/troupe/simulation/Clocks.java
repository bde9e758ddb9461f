package dev.troupe.simulation;

import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;

/** The clocks of a node. Both can run fast or slow, and the wall clock can also jump. */
public final class Clocks {

  private final Loop loop;
  private final String name;
  private long baseLoop;
  private long baseLocal;
  private double rate = 1;
  private long wallOffsetNanos;

  Clocks(Loop loop, String name) {
    this.loop = loop;
    this.name = name;
  }

  /** Returns the reading of the monotonic clock, in nanoseconds. */
  public long monotonicNanos() {
    return baseLocal + (long) ((loop.nanos() - baseLoop) * rate);
  }

  /** Returns the reading of the wall clock, in nanoseconds since the epoch. */
  public long wallNanos() {
    return Loop.EPOCH_MILLIS * 1_000_000 + monotonicNanos() + wallOffsetNanos;
  }

  /**
   * Sets the drift of both clocks. With 0.01 they gain one second per hundred; with a negative
   * value they lose time.
   *
   * @throws IllegalArgumentException if the drift is below -0.9 or above 10
   */
  public void drift(double share) {
    if (!(share >= -0.9 && share <= 10)) {
      throw new IllegalArgumentException("drift " + share + " is out of range: use -0.9 to 10");
    }
    baseLocal = monotonicNanos();
    baseLoop = loop.nanos();
    rate = 1 + share;
    loop.note("fault", "clock", name + " " + share);
  }

  /** Moves the wall clock forward, or back if the duration is negative. */
  public void jump(Duration by) {
    wallOffsetNanos += by.toNanos();
    loop.note("fault", "clock", name + " " + by);
  }

  long toLoopNanos(long localNanos) {
    return rate == 1 ? localNanos : (long) Math.ceil(localNanos / rate);
  }
}
