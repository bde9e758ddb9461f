package dev.troupe.simulation.kernel;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The {@link SimulatedThread}s of one run. */
final class ThreadTable {
  final Set<SimulatedThread> blocked = new LinkedHashSet<>();

  /** What blocked threads wait for, unless that wakes them itself. */
  final Map<SimulatedThread, BooleanSupplier> polled = new LinkedHashMap<>();

  /** The real thread whose turn it is. */
  volatile Thread running = Thread.currentThread();

  /** The thread that the innermost step has resumed, or null. */
  SimulatedThread current;

  boolean hasDeadHost;

  /** Unwinds the threads of dead nodes, and wakes those whose conditions hold. */
  void betweenSteps(Loop loop) {
    if (hasDeadHost) {
      hasDeadHost = false;
      for (SimulatedThread thread : List.copyOf(blocked)) {
        if (!thread.host().alive()) {
          loop.as(thread.host(), thread::resume);
        }
      }
    }
    polled.forEach(
        (thread, condition) -> {
          if (condition.getAsBoolean()) {
            thread.wake();
          }
        });
  }
}
