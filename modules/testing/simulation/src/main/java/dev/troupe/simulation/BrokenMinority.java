package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * A liveness test: the largest minority of the nodes stays broken permanently, and the others must
 * make progress. A nemesis undoes every fault in the end, which hides a system that waits for one
 * particular node. The idea comes from the liveness mode of TigerBeetle's simulator.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class BrokenMinority {

  /** How a node is broken. */
  public enum Defect {
    /** The node is killed, and nothing restarts it. */
    DEAD,
    /** The node is paused, and nothing resumes or restarts it. */
    PAUSED,
    /** The node runs, but no message reaches or leaves it. */
    ISOLATED,
    /** The node sends messages, but receives none. */
    SENDS_ONLY,
    /** The node receives messages, but none of its own arrives. */
    RECEIVES_ONLY
  }

  private final Simulation simulation;
  private final Map<SimulatedNode, Defect> broken = new LinkedHashMap<>();

  private BrokenMinority(Simulation simulation) {
    this.simulation = simulation;
  }

  /**
   * Breaks nodes now. The seed chooses the nodes and their defects. End other faults first, with
   * {@link Simulation#runUntilFaultsEnd}.
   *
   * @param defects the defects to choose from; all if none is given
   * @throws IllegalArgumentException if there are fewer than three nodes, not counting clients
   */
  public static BrokenMinority of(Simulation simulation, Defect... defects) {
    var servers = new ArrayList<>(simulation.registry().servers());
    if (servers.size() < 3) {
      throw new IllegalArgumentException(
          "%d nodes have no minority to break: simulate at least 3".formatted(servers.size()));
    }
    Defect[] choice = defects.length == 0 ? Defect.values() : defects;
    RandomGenerator random = simulation.seeds().stream("broken-minority");
    Collections.shuffle(servers, random);
    var minority = new BrokenMinority(simulation);
    for (SimulatedNode node : servers.subList(0, (servers.size() - 1) / 2)) {
      minority.breakNode(node, choice[random.nextInt(choice.length)]);
    }
    return minority;
  }

  private void breakNode(SimulatedNode node, Defect defect) {
    broken.put(node, defect);
    simulation.runLog().fault("broken", node + " " + defect);
    NodeId id = node.id();
    FaultExecutor executor = simulation.executor();
    List<NodeId> others = executor.othersThan(List.of(id));
    switch (defect) {
      case DEAD, PAUSED -> {
        executor.inject(node, defect == Defect.DEAD ? ProcessFault.KILL : ProcessFault.PAUSE);
        node.keepDown();
      }
      case ISOLATED -> executor.isolate(List.of(id));
      case SENDS_ONLY -> others.forEach(other -> executor.link(other, id, new LinkRule.Drop()));
      case RECEIVES_ONLY -> others.forEach(other -> executor.link(id, other, new LinkRule.Drop()));
    }
  }

  /** Returns the nodes that are neither broken nor clients. */
  public List<SimulatedNode> healthy() {
    return simulation.registry().servers().stream()
        .filter(node -> !broken.containsKey(node))
        .toList();
  }

  /**
   * Runs for the recovery time, and then until a counter has risen on every healthy node. Progress
   * during the recovery does not count, since it can come from before the failure was detected.
   *
   * @param recovery how long the system may take to react, such as the resolver's {@code
   *     stable-after} plus {@code down-removal-margin}
   * @param counter such as the number of requests that were served through the node
   * @throws SimulationFailure after the timeout, naming the nodes without progress and the defects
   */
  public BrokenMinority requireProgress(
      Duration recovery, Duration timeout, ToLongFunction<SimulatedNode> counter) {
    simulation.runFor(recovery);
    var stuck = new LinkedHashMap<SimulatedNode, Long>();
    healthy().forEach(node -> stuck.put(node, counter.applyAsLong(node)));
    simulation.runUntil(
        timeout,
        () -> {
          stuck.entrySet().removeIf(it -> counter.applyAsLong(it.getKey()) > it.getValue());
          return stuck.isEmpty();
        });
    if (!stuck.isEmpty()) {
      throw simulation.failure(
          "%s made no progress for %s, while only a minority is broken: %s",
          stuck.keySet(), timeout, broken);
    }
    return this;
  }
}
