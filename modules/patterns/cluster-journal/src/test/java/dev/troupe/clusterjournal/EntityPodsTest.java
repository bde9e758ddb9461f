package dev.troupe.clusterjournal;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;

/**
 * The layout of {@code journal-and-entities.yaml}: n1 to n3 store the journal and run no entity.
 */
@Tag("slow")
class EntityPodsTest {

  private static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.cluster { formation = on, watchdog = on }
      troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1 }
      pekko.cluster {
        downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
        roles = [journal]
        sharding.role = entities
        split-brain-resolver.keep-majority.role = journal
      }
      """;

  private final Carts carts = new Carts();

  private void addEntityPods(Simulation sim, String... names) {
    for (String name : names) {
      sim.addNode(name, node -> carts.guardian(), "pekko.cluster.roles = [entities]");
    }
    sim.eventually(ofMinutes(1), "the cluster is whole", sim.cluster()::isWhole);
  }

  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  @SimulationTest(seeds = 1)
  void entityPodsScaleFreelyAndAPartitionKeepsTheSideThatCanWrite(long seed) {
    try (var sim =
        Simulation.seeded(seed)
            .nodes(3, node -> carts.guardian())
            .config(SETTINGS)
            .allowFailure(JournalFailureException.class)
            .onExit((node, reason) -> {})
            .start()) {
      addEntityPods(sim, "e1");
      carts.fill(sim, ofSeconds(30));
      sim.runFor(ofSeconds(10));
      addEntityPods(sim, "e2", "e3", "e4", "e5");
      SimulatedNode first = sim.node("e1");
      first.stop();
      sim.eventually(ofMinutes(1), "e1 exits", () -> !first.isUp());
      first.remove();
      carts.assertNothingLost(sim);

      sim.network().partition(ids("n1", "n2", "e2"), ids("n3", "e3", "e4", "e5"));
      sim.runFor(ofSeconds(60));
      assertThat(sim.nodes().stream().filter(SimulatedNode::isUp).map(SimulatedNode::id))
          .containsExactlyElementsOf(ids("n1", "n2", "e2"));
      carts.assertNothingLost(sim);
    }
  }
}
