package com.example.carts;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.sql.SQLException;
import java.util.List;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.javadsl.ProjectionManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CartsTest {

  @SimulationTest(seeds = 3)
  void survivesProduction(long seed) {
    ClusterCheck.of(node -> Carts.guardian())
        .config("include \"carts/application.conf\"")
        .sqlDatabase("carts/schema.sql")
        .workload(List.of("c1", "c2", "c3"), Carts::addItem)
        .run(seed);
  }

  @SimulationTest(seeds = 1)
  void projectionAppliesEachEventOnce(long seed) {
    ClusterCheck.of(node -> Carts.guardian())
        .config("include \"carts/application.conf\"")
        .sqlDatabase("carts/schema.sql")
        .workload(List.of("c1"), Carts::addItem)
        .without(ClusterStage.PAUSE, ClusterStage.MIXED_FAULTS)
        .onStart(sim -> sim.healthCheck("one row per event", () -> hasOneRowPerEvent(sim)))
        .stage(
            "DATABASE_OUTAGE",
            sim -> {
              sim.database().stop();
              sim.runFor(ofSeconds(20));
              sim.database().start();
            })
        .run(seed);
  }

  @Test
  void projectionThatStopsReadingIsNamed() {
    var id = ProjectionId.of("items", "carts");
    var check =
        ClusterCheck.of(node -> Carts.guardian())
            .config("include \"carts/application.conf\"")
            .sqlDatabase("carts/schema.sql")
            .workload(List.of("c1"), Carts::addItem)
            .without(ClusterStage.values())
            .stage(
                "MISTAKE",
                sim ->
                    sim.runFor(ofSeconds(10))
                        .node("n1")
                        .call("pause", it -> ProjectionManagement.get(it).pause(id)));
    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll(
            "a projection does not catch up", "the projection of the tag 'carts'");
  }

  @Test
  void missingJoinTimeoutIsNamed() {
    String setting = "pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes";
    var check =
        ClusterCheck.of(node -> Carts.guardian())
            .config("include \"carts/application.conf\"")
            .config(setting + " = off")
            .sqlDatabase("carts/schema.sql")
            .workload(List.of("c1", "c2", "c3"), Carts::addItem);

    assertThatThrownBy(() -> check.run(3)).hasMessageContaining("Set " + setting);
  }

  private static boolean hasOneRowPerEvent(Simulation sim) {
    try (var connection = sim.database().connect();
        var rows = connection.createStatement().executeQuery("SELECT COUNT(*) FROM items")) {
      return rows.next() && rows.getInt(1) == sim.database().events("cart|c1").size();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
