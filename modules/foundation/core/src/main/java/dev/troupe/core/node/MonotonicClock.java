package dev.troupe.core.node;

/**
 * A clock that never jumps. It keeps running while the process is paused. It may stop while the
 * whole machine is suspended, as Linux's {@code CLOCK_MONOTONIC} does, which voids the guarantees
 * that depend on it.
 */
@FunctionalInterface
public interface MonotonicClock {

  /**
   * Returns the nanoseconds since the node started. The value is never negative and never wraps, so
   * two readings of one node can be compared. Readings of different nodes are unrelated.
   */
  long nanos();
}
