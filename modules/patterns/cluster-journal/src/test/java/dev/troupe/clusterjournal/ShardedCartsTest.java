package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cluster Sharding without a database. */
@Tag("sweep")
class ShardedCartsTest {

  private final Carts carts = new Carts();

  @Tag("slow")
  @Test
  void cartsAreWrittenAndRecoveredOnAnyNode() {
    try (var sim = carts.withFailover(1, 5, 5).start()) {
      sim.runFor(Duration.ofSeconds(30));
      carts.fill(sim, Duration.ofSeconds(60));
      sim.runFor(Duration.ofSeconds(70));
      assertThat(carts.heard.values()).hasSize(10).allMatch(pieces -> pieces == 30);
    }
  }

  /** On three nodes, of which each has all groups, and on five, in turn. */
  @Tag("slow")
  @SimulationTest(seeds = 3)
  void noAcknowledgedItemIsLost(long seed) {
    int nodes = seed % 2 == 0 ? 3 : 5;
    var world = carts.withFailover(seed, nodes, nodes).onExit((node, why) -> node.restart());
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(30));
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PARTITION, Fault.PAUSE)
              .every(Duration.ofSeconds(40))
              .lasting(Duration.ofSeconds(20))
              .until(Duration.ofSeconds(150)));
      carts.fill(sim, Duration.ofSeconds(150));
      sim.runFor(Duration.ofSeconds(240));
      new SimulatedJournal(sim).awaitHealth("n1", 2, Duration.ofSeconds(10));
      int underFaults = carts.answers;
      carts.assertNothingLost(sim);
      assertThat(underFaults).as("answers under faults").isGreaterThan(200);
    }
  }
}
