package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No change of settings makes a group start again empty. */
@Tag("slow")
@Tag("sweep")
class PlacementTest {

  /** In the last of four groups, which starts on the fourth to sixth listed node. */
  private static final String ID = Character.toString(1000);

  private static SimulationBuilder builder(int spares, String settings) {
    return SimulatedJournal.builder(1, spares, node -> {}).config(settings);
  }

  private static SimulatedJournal withOneState(Simulation sim, int groups) {
    var journal = new SimulatedJournal(sim);
    journal.awaitHealth(groups, Duration.ofMinutes(1));
    journal.await("app", on -> SwarmStates.store(on).upsertObject(ID, 1, "state", ""));
    sim.runFor(Duration.ofSeconds(3));
    return journal;
  }

  /** Returns the state, or the failure. */
  private static String read(SimulatedJournal journal, String node) {
    return journal.await(
        node,
        on ->
            SwarmStates.store(on)
                .getObject(ID)
                .handle(
                    (it, failure) ->
                        failure == null ? it.value().orElse("empty") : failure.toString()));
  }

  private static void restart(Simulation sim, String settings, String... names) {
    Stream.of(names).map(sim::node).forEach(SimulatedNode::kill);
    for (String name : names) {
      sim.node(name).configure(settings);
      sim.node(name).restart();
    }
    sim.runFor(Duration.ofSeconds(12));
  }

  @Test
  void listWithoutAnyMemberOfAGroupFailsAndNamesThemUntilTheyRun() {
    String six = SimulatedJournal.nodes("n1", "n2", "n3", "n4", "n5", "n6");
    String three = SimulatedJournal.nodes("n1", "n2", "n3");
    try (var sim = builder(3, six + ", troupe.cluster-journal.groups = 4").start()) {
      var journal = withOneState(sim, 4);
      Stream.of("n1", "n2", "n3", "n4", "n5", "n6").map(sim::node).forEach(SimulatedNode::kill);
      restart(sim, three, "app", "n1", "n2", "n3");
      assertThat(read(journal, "n1"))
          .contains("cluster-journal-3 has its replicas on [node-n4, node-n5, node-n6]")
          .as("replicas that are only slow cause the same timeout")
          .containsSubsequence("check their load", "Otherwise, run a majority");

      restart(sim, three, "n4", "n5", "n6");
      assertThat(read(journal, "n1")).isEqualTo("state");
    }
  }

  @Test
  void journalKeepsItsFourGroupsUnderTheDefaultOfOneAlsoOnAnEmptyDisk() {
    try (var sim = builder(0, "troupe.cluster-journal.groups = 4").start()) {
      var journal = withOneState(sim, 4);
      sim.node("n3").kill();
      sim.node("n3").disk().replace();
      restart(sim, "troupe.cluster-journal.groups = 1", "app", "n1", "n2", "n3");
      journal.awaitHealth(4, Duration.ofMinutes(1));
      assertThat(read(journal, "app")).isEqualTo("state");
      assertThat(read(journal, "n3")).isEqualTo("state");
    }
  }

  @Test
  void listOfOnlyNewNodesFindsTheJournalOnTheOldOnes() {
    try (var sim = builder(3, "").start()) {
      var journal = withOneState(sim, 1);
      restart(sim, SimulatedJournal.nodes("n4", "n5", "n6"), "n4", "n5", "n6");
      assertThat(read(journal, "n4")).isEqualTo("state");
    }
  }

  @Test
  void newNodesWaitWhileEnoughListedNodesAreDownToHoldAGroup() {
    try (var sim = builder(3, "").start()) {
      var journal = withOneState(sim, 1);
      Stream.of("n1", "n2", "n3").map(sim::node).forEach(SimulatedNode::kill);

      restart(
          sim, SimulatedJournal.nodes("n4", "n5", "n6", "n1", "n2", "n3"), "app", "n4", "n5", "n6");
      assertThat(read(journal, "n4")).contains("cannot start until", "node-n1, node-n2, node-n3");

      restart(sim, "", "n1");
      assertThat(read(journal, "n4")).contains("has its replicas on [node-n1, node-n2, node-n3]");
    }
  }

  @Test
  void renamedNodesAndEmptyDisksStartNoSecondJournal() {
    try (var sim = builder(0, "").start()) {
      var journal = withOneState(sim, 1);
      long id = journal.await("app", on -> JournalAdmin.get(on).maintenance().journalId());
      Stream.of("n2", "n3").map(sim::node).forEach(SimulatedNode::kill);
      restart(
          sim,
          "troupe.cluster-journal { node = new, nodes = [new], replication-factor = 1 }",
          "n1");
      assertThat(read(journal, "n1")).contains("has its replicas on [node-n1, node-n2, node-n3]");

      sim.node("n1").kill();
      sim.node("n1").disk().replace();
      restart(sim, "troupe.cluster-journal.journal-id = " + id, "n1");
      assertThat(read(journal, "n1")).contains("no node has the journal with");
    }
  }
}
