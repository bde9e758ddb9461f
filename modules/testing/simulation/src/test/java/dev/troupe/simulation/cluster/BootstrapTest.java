package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pekko Management and Cluster Bootstrap, unmodified, on simulated nodes. */
@Tag("slow")
class BootstrapTest {

  private static final String KUBERNETES =
      """
      pekko.actor.provider = cluster
      pekko.management.cluster.bootstrap.contact-point-discovery {
        discovery-method = kubernetes-api
        required-contact-point-nr = 3
      }
      """;

  private static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          PekkoManagement.get(context.getSystem()).start();
          ClusterBootstrap.get(context.getSystem()).start();
          return Behaviors.empty();
        });
  }

  private static SimulationBuilder nodes(int count) {
    return Simulation.seeded(1).nodes(count, node -> guardian()).config(KUBERNETES);
  }

  @Test
  void clusterFormsAfterTheStableMarginWithTheSameTraceEachTime() {
    assertThat(form()).isEqualTo(form());
  }

  private static String form() {
    try (var sim = nodes(3).start()) {
      Shop.awaitWholeCluster(sim);
      assertThat(sim.time()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(15));
      return sim.trace().hash();
    }
  }

  @Test
  void noClusterFormsUntilThereAreEnoughContactPoints() {
    try (var sim = nodes(2).start()) {
      assertThat(sim.runUntil(Duration.ofSeconds(30), sim.cluster()::isWhole)).isFalse();
      sim.addNode("n3", node -> guardian(), "");
      Shop.awaitWholeCluster(sim);
    }
  }

  @Test
  void probesDoNotCrossAPartition() {
    try (var sim = nodes(3).start()) {
      var ids = sim.nodes().stream().map(node -> node.id()).toList();
      var cut = sim.network().partition(ids.subList(0, 2), List.of(ids.get(2)));
      sim.runFor(Duration.ofSeconds(30));
      cut.heal();
      assertThat(sim.cluster().clusters()).isEmpty();
      Shop.awaitWholeCluster(sim);
    }
  }

  @Test
  void extensionInTheSettingsStartsBootstrap() {
    var world =
        Simulation.seeded(1)
            .nodes(3, node -> Behaviors.empty())
            .config(KUBERNETES)
            .config("pekko.extensions = [%s]".formatted(ClusterBootstrap.class.getName()));
    try (var sim = world.start()) {
      Shop.awaitWholeCluster(sim);
    }
  }
}
