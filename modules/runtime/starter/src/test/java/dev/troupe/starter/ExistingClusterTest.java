package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Pekko application that adds the include, and keeps its own seed nodes or its own journal. */
@Tag("slow")
class ExistingClusterTest {
  private static final String OWN_JOURNAL =
      "pekko.persistence.journal.plugin = pekko.persistence.journal.inmem\n";

  private final List<String> exited = new ArrayList<>();

  private static String seeds(String... nodes) {
    return "pekko.cluster.seed-nodes = "
        + Stream.of(nodes).map("\"pekko://simulation@node-%s:25520\""::formatted).toList();
  }

  private Simulation start(String settings) {
    return start(3, settings);
  }

  private Simulation start(int nodes, String settings) {
    var sim =
        Simulation.seeded(1)
            .config(
                """
                include required(classpath("troupe.conf"))
                troupe.voters = [n1, n2, n3]
                """
                    + settings)
            .nodes(nodes, node -> Behaviors.empty())
            .onExit(
                (node, reason) -> {
                  exited.add(node.id().name());
                  node.restart();
                })
            .start();
    sim.eventually(Calls.TIMEOUT, "a cluster", sim.cluster()::isWhole);
    return sim.runFor(ofSeconds(5));
  }

  private long warnings(String event, String settings) {
    try (var sim = start(settings)) {
      return sim.events().stream().filter(it -> it.what().equals(event)).count();
    }
  }

  @Test
  void majorityOfTheVotersOutlivesAClusterThatTheFirstOfTwoSeedsHasFormedAlone() {
    try (var sim = start(seeds("n1", "n2"))) {
      var cut =
          sim.network()
              .partition(
                  List.of(sim.node("n1").id()), List.of(sim.node("n2").id(), sim.node("n3").id()));
      assertThat(sim.runFor(ofSeconds(75)).cluster().clusters()).hasSize(2);

      cut.heal();
      sim.eventually(Calls.TIMEOUT, "one cluster", sim.cluster()::isWhole);

      assertThat(exited).containsOnly("n1");
    }
  }

  @Test
  void votersOutliveAClusterThatTwoSeedsWithoutAVoteHaveFormed() {
    try (var sim = start(5, seeds("n4", "n5", "n1"))) {
      var ids = sim.nodes().stream().map(it -> it.id()).toList();
      var cut = sim.network().partition(ids.subList(0, 3), ids.subList(3, 5));
      assertThat(sim.runFor(ofSeconds(75)).cluster().clusters()).hasSize(2);

      cut.heal();
      sim.eventually(Calls.TIMEOUT, "one cluster", sim.cluster()::isWhole);

      assertThat(exited).containsOnly("n4", "n5");
      assertThat(sim.events()).anyMatch(it -> it.what().equals("too-few-seeds"));
    }
  }

  @Test
  void fewerSeedsThanVotersAreReported() {
    assertThat(warnings("too-few-seeds", seeds("n1"))).isEqualTo(3);
    assertThat(warnings("too-few-seeds", seeds("n1", "n2", "n3"))).isZero();
  }

  @Test
  void snapshotStoreThatTheIncludeAddsToAnotherJournalIsReportedUntilItIsChosen() {
    String chosen = "pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store";
    assertThat(warnings("snapshot-store-inherited", OWN_JOURNAL)).isEqualTo(3);
    assertThat(warnings("snapshot-store-inherited", OWN_JOURNAL + chosen)).isZero();
    assertThat(warnings("snapshot-store-inherited", "")).isZero();
  }
}
