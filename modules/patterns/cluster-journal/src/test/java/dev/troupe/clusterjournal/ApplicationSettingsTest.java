package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.extension.Troupe;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation runs the journal with an application's own node names. */
@Tag("slow")
class ApplicationSettingsTest {

  private static final String PRODUCTION =
      """
      troupe.node-name = shop-0.shop
      troupe.voters = [shop-0.shop, shop-1.shop, shop-2.shop]
      troupe.cluster-journal { nodes = ${troupe.voters}, node = ${troupe.node-name} }
      """;

  private final Carts carts = new Carts();

  private SimulationBuilder nodes(int count) {
    return carts.world(1, count).config(PRODUCTION);
  }

  @Test
  void productionNamesAreMappedToSimulatedNodes() {
    List<Object> seen = new ArrayList<>();
    try (var sim = nodes(3).start()) {
      sim.eventually(Duration.ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      carts.fill(sim, Duration.ofSeconds(2));
      sim.eventually(Duration.ofMinutes(1), "all are served", () -> carts.answers == 10);
      sim.node("n2")
          .call(
              "look",
              system -> {
                seen.add(Troupe.get(system).node().id().name());
                seen.add(system.settings().config().getStringList("troupe.voters"));
              });
      sim.runFor(Duration.ofMillis(1));
      assertThat(seen).containsExactly("n2", List.of("n1", "n2", "n3"));
    }
  }

  @Test
  void tooFewNodesAreRejected() {
    assertThatThrownBy(nodes(2)::start)
        .hasMessageContainingAll("troupe.voters", "shop-2.shop", "nodes(3, ...)");
  }

  @Test
  void listWithoutASimulatedMajorityIsRejected() {
    assertThatThrownBy(nodes(3).config("troupe.voters = [n1, shop-1, shop-2]")::start)
        .hasMessageContainingAll("troupe.voters", "no majority can form");
  }

  @Test
  void checksOfTheUnusedDatabaseRefuse() {
    try (Simulation sim = nodes(3).start()) {
      assertThatThrownBy(sim.database()::idsWithTwoWriters)
          .hasMessageContaining("store their events in troupe.cluster-journal");
      assertThatThrownBy(() -> sim.database().events("cart|c1"))
          .hasMessageContaining("simulated-database.journal");
    }
  }
}
