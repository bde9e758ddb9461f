package dev.troupe.core.node;

import dev.troupe.core.trace.Trace;
import java.util.random.RandomGenerator;

/**
 * Everything that a protocol may use of its node. Not thread-safe, except where stated.
 *
 * <p>A protocol has no other source of time, randomness or peers, so the same classes run in a real
 * cluster and in the simulation. Get it from {@code Troupe.get(system).node()}, or create one with
 * {@code LiveNode.of}.
 */
public interface NodeContext {

  /** Returns the node's stable id. */
  NodeId id();

  /** Returns the clock for durations, such as timeouts and leases. Thread-safe. */
  MonotonicClock monotonic();

  /** Returns the clock for timestamps that people read. Never use it to decide. Thread-safe. */
  WallClock wall();

  /**
   * Returns a random generator for the named purpose. In a simulation each purpose has its own
   * stream, so one purpose does not affect another.
   */
  RandomGenerator random(String purpose);

  /** Returns the means to find a protocol's actors on other nodes. Thread-safe. */
  Discovery discovery();

  /** Returns the destination of trace events. Thread-safe. */
  Trace trace();
}
