package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The fault injectors of one run, and the state that they share. */
final class Nemeses {

  private final Simulation run;
  private final List<FaultInjector> injectors = new ArrayList<>();
  private final Set<String> activeEnvironmentFaults = new HashSet<>(); // never iterated
  private final Set<NodeId> damaged = new LinkedHashSet<>();

  Nemeses(Simulation run) {
    this.run = run;
  }

  void start(Nemesis nemesis, Set<EnvironmentFault> more) {
    var injector = new FaultInjector(nemesis, run);
    injector.begin(more);
    injectors.add(injector);
  }

  /** Runs until those that have started so far are over. */
  void awaitEnd(Stepper stepper) {
    for (FaultInjector injector : List.copyOf(injectors)) {
      while (!injector.isOver() && stepper.step(Long.MAX_VALUE)) {
        // The injector has scheduled its own end.
      }
    }
  }

  void suspend(Duration time) {
    injectors.forEach(injector -> injector.suspend(time));
  }

  boolean isAnySuspended() {
    return injectors.stream().anyMatch(FaultInjector::isSuspended);
  }

  Set<String> activeEnvironmentFaults() {
    return activeEnvironmentFaults;
  }

  void damaged(SimulatedNode node) {
    damaged.add(node.id());
  }

  Set<NodeId> damagedNodes() {
    return Collections.unmodifiableSet(damaged);
  }
}
