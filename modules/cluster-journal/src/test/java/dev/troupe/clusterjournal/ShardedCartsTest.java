package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Cluster Sharding without a database. */
class ShardedCartsTest {

  private final Carts carts = new Carts();

  @Test
  void cartsAreFilledAndFoundOnWhateverNode() {
    try (var sim = carts.world(1, 5).start()) {
      sim.runFor(Duration.ofSeconds(30));
      carts.fill(sim, Duration.ofSeconds(60));
      sim.runFor(Duration.ofSeconds(70));
      assertThat(carts.heard.values()).hasSize(10).allMatch(pieces -> pieces == 30);
    }
  }

  /** On three nodes, of which each has all groups, and on five, in turn. */
  @SimulationTest(seeds = 2, also = 84, mustReach = "busy-under-faults")
  void noPieceIsLostThatSomebodyWasToldOf(long seed) {
    var world = carts.world(seed, seed % 2 == 0 ? 3 : 5).onExit((node, why) -> node.restart());
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(30));
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.CRASH, Fault.PARTITION, Fault.PAUSE)
              .every(Duration.ofSeconds(40))
              .lasting(Duration.ofSeconds(20))
              .until(Duration.ofSeconds(150)));
      carts.fill(sim, Duration.ofSeconds(150));
      sim.runFor(Duration.ofSeconds(240));
      if (carts.answers > 200) {
        sim.reached("busy-under-faults");
      }
      if (sim.cluster().singleton("cartCoordinator").isEmpty()) {
        restartAll(sim.reached("no-coordinator"));
      }
      carts.assertAllGoOn(sim);
    }
  }

  /** As an operator must when Pekko's oldest member has handed its singletons over, and stays. */
  private static void restartAll(Simulation sim) {
    sim.nodes().forEach(SimulatedNode::crash);
    sim.nodes().forEach(SimulatedNode::restart);
    sim.runFor(Duration.ofSeconds(60));
  }
}
