package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node starts at the address of n3, which the voters n1 and n2 keep greeting. */
@Tag("slow")
class ReusedAddressTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "another application, 'n3, n4, n5', true, 0",
    "a replaced disk and a stale list, 'n2, n3, n5', true, 3",
    "the list of a coming resize, 'n3, n4, n5', false, 3"
  })
  void nodeJoinsOnlyAClusterThatItsSettingsOrItsDiskName(
      String situation, String voters, boolean isEmpty, int members) {
    var world =
        Simulation.seeded(1)
            .config("include required(classpath(\"troupe.conf\")), troupe.voters = [n1, n2, n3]")
            .nodes(5, it -> Behaviors.empty());
    try (var sim = world.start()) {
      Calls.awaitCleanStatus(sim);
      List.of("n5", "n4", "n3").forEach(it -> Calls.stop(sim, it));
      var node = sim.node("n3");
      if (isEmpty) {
        node.disk().replace();
      }
      node.configure(
          "troupe { voters = [%1$s], cluster-journal.nodes = [%1$s] }".formatted(voters));

      node.restart();
      sim.runFor(ofSeconds(30));

      var state = Calls.await(sim, "n3", it -> completedStage(Cluster.get(it).state()));
      assertThat(state.getMembers()).as(situation).hasSize(members);
    }
  }
}
