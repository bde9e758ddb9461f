package dev.troupe.transactions.saga;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Visits every {@link World} of a flow, breadth first, so that a violation comes with a shortest
 * history.
 */
final class StateSpace {
  private record Edge(int from, int to) {}

  private final World.Setup setup;
  private final Numbering<World.State> states = new Numbering<>();
  private final List<Integer> parents = new ArrayList<>();
  private final List<Edge> withoutFault = new ArrayList<>();
  private final List<Edge> withoutTime = new ArrayList<>();
  private final Set<SagaStatus> statuses = EnumSet.noneOf(SagaStatus.class);
  private final BitSet finished = new BitSet();

  /** Explores all runs with up to this many faults, and throws at the first violation. */
  StateSpace(CheckedFlow flow, int faults) {
    setup = new World.Setup(flow, new MachineImages(flow), new Numbering<>());
    parents.add(states.of(World.started(setup, faults)));
    for (int state = 0; state < states.size(); state++) {
      expand(state);
    }
    requireExits();
    requireNoLoopWithoutTime();
  }

  int size() {
    return states.size();
  }

  Set<SagaStatus> statuses() {
    return statuses;
  }

  private World world(int state) {
    return new World(setup, states.get(state));
  }

  private void expand(int state) {
    World world = world(state);
    statuses.add(world.saga().status());
    finished.set(state, world.saga().status().ended());
    for (World.Move move : world.moves()) {
      World.State next = after(state, move);
      if (next.withFaultsOf(states.get(state)).equals(states.get(state))
          && move.cost() == World.Cost.FAULT) {
        continue; // A fault that changes nothing leads to no new run.
      }
      var edge = new Edge(state, states.of(next));
      if (edge.to() == parents.size()) {
        parents.add(state);
      }
      if (move.cost() != World.Cost.FAULT) {
        withoutFault.add(edge);
      }
      if (move.cost() == World.Cost.NONE) {
        withoutTime.add(edge);
      }
    }
  }

  private World.State after(int state, World.Move move) {
    try {
      return world(state).after(move);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "%s, after:%s\n  %s".formatted(e.getMessage(), history(state), move), e);
    }
  }

  private void requireExits() {
    var hasExit = (BitSet) finished.clone();
    for (int before = -1; before < hasExit.cardinality(); ) {
      before = hasExit.cardinality();
      withoutFault
          .reversed()
          .forEach(it -> hasExit.set(it.from(), hasExit.get(it.from()) || hasExit.get(it.to())));
    }
    int stranded = hasExit.nextClearBit(0);
    if (stranded < states.size()) {
      throw new AssertionError("the saga is stranded, after:" + history(stranded));
    }
  }

  /** Removes the moves to states from which none leads on, until only loops are left. */
  private void requireNoLoopWithoutTime() {
    var leadsOn = new BitSet();
    do {
      leadsOn.clear();
      withoutTime.forEach(it -> leadsOn.set(it.from()));
    } while (withoutTime.removeIf(it -> !leadsOn.get(it.to())));
    if (!withoutTime.isEmpty()) {
      throw new AssertionError(
          "moves repeat without time passing, after:" + history(withoutTime.getLast().from()));
    }
  }

  private String history(int state) {
    if (state == 0) {
      return "";
    }
    int parent = parents.get(state);
    var move =
        world(parent).moves().stream()
            .filter(it -> world(parent).after(it).equals(states.get(state)))
            .findFirst();
    return "%s\n  %s -> %s"
        .formatted(history(parent), move.orElseThrow(), world(state).saga().status());
  }
}
