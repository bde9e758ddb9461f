package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four nodes, of which n4 is never a voter. */
@Tag("slow")
class FormationTest {

  private static final String VOTERS = "troupe.voters = [n1, n2, n3]";
  private static final String SEEDS =
      """
      pekko.cluster.seed-nodes = ["pekko://simulation@node-n1:25520",
        "pekko://simulation@node-n2:25520", "pekko://simulation@node-n3:25520"]
      """;

  private static Simulation start(long seed, String settings) {
    var sim =
        Simulation.seeded(seed)
            .nodes(4, node -> Behaviors.empty())
            .config("pekko.actor.provider = cluster, troupe.cluster.formation = on")
            .config(Shop.RESOLVER)
            .config(settings)
            .onExit((node, why) -> node.restart())
            .start();
    Shop.awaitWholeCluster(sim);
    return sim;
  }

  private static int membersSeenBy(Simulation sim, String node) {
    int[] size = {-1};
    sim.node(node).call("members", it -> size[0] = Cluster.get(it).state().members().size());
    sim.runFor(Duration.ofMillis(1));
    return size[0];
  }

  @SimulationTest(seeds = 1)
  void othersJoinTheOnlyVoterAgainAfterItsRestart(long seed) {
    try (var sim = start(seed, "troupe.voters = [n2]")) {
      sim.node("n2").kill();
      sim.node("n2").restart();
      sim.eventually(Duration.ofMinutes(2), "one cluster", sim.cluster()::isWhole);
    }
  }

  @SimulationTest(seeds = 1)
  void majorityFormsAClusterWhileTheFirstVoterIsDown(long seed) {
    try (var sim = start(seed, VOTERS)) {
      sim.nodes().forEach(SimulatedNode::kill);
      Stream.of("n2", "n3", "n4").map(sim::node).forEach(SimulatedNode::restart);
      sim.runFor(Duration.ofSeconds(15));
      assertThat(membersSeenBy(sim, "n4")).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {VOTERS, SEEDS})
  void firstVoterThatRestartsBehindAPartitionFormsNoCluster(String list) {
    try (var sim = start(1, list)) {
      var first = sim.node("n1");
      var others = Stream.of("n2", "n3", "n4").map(it -> sim.node(it).id()).toList();
      sim.network().partition(List.of(first.id()), others);
      first.kill();
      first.restart();
      sim.runFor(Duration.ofSeconds(30));
      assertThat(membersSeenBy(sim, "n1")).isZero();
      sim.network().healAll();
      Shop.awaitWholeCluster(sim);
    }
  }
}
