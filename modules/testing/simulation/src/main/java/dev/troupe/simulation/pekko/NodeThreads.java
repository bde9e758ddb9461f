package dev.troupe.simulation.pekko;

import dev.troupe.core.node.CallThreads;
import dev.troupe.simulation.kernel.SimulatedThread;

/** Runs a node's calls of the application's code on simulated threads. */
record NodeThreads(Incarnation node) implements CallThreads {
  @Override
  public void start(String name, Runnable body) {
    SimulatedThread.start(node.loop(), node, name, body);
  }

  @Override
  public Runnable interrupter() {
    return SimulatedThread.current()::interrupt;
  }

  @Override
  public boolean hasCrashed() {
    return !node.alive();
  }
}
