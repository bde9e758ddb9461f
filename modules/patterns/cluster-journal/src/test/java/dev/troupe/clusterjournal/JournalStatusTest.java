package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.clusterjournal.JournalAdmin.Health;
import dev.troupe.clusterjournal.JournalStatus.Replica;
import dev.troupe.clusterjournal.JournalStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalStatusTest {

  private static JournalStatus status(SimulatedJournal journal) {
    return journal.await("app", on -> JournalAdmin.get(on).status());
  }

  private static Health readiness(SimulatedJournal journal) {
    return journal.await("app", on -> JournalAdmin.get(on).readiness());
  }

  @Test
  void statusAndReadinessFollowTheLossOfTheQuorum() {
    var builder = SimulatedJournal.builder(1, 0, node -> {});
    try (var sim = builder.config("troupe.cluster-journal.groups = 2").start()) {
      var journal = new SimulatedJournal(sim);
      assertThat(readiness(journal).healthy()).isFalse();
      assertThat(status(journal).toleratedFailures()).isEqualTo(-1);

      journal.awaitHealth(2, Duration.ofMinutes(1));
      sim.runFor(Duration.ofSeconds(3));
      assertThat(readiness(journal).healthy()).isTrue();
      var healthy = status(journal);
      assertThat(healthy.problems()).isEmpty();
      assertThat(healthy.toleratedFailures()).isEqualTo(1);
      assertThat(healthy.journalId()).isPositive();
      assertThat(healthy.groups()).hasSize(2).allMatch(it -> it.leader().isPresent());
      assertThat(healthy.nodes().getLast().usedBytes()).isPositive();
      assertThat(healthy.nodes().getLast().freeBytes()).isPositive();

      sim.node("n3").kill();
      sim.runFor(Duration.ofSeconds(5));
      readiness(journal); // finds the new leaders
      sim.runFor(Duration.ofSeconds(3));
      assertThat(readiness(journal).healthy()).isTrue();
      var degraded = status(journal);
      assertThat(degraded.toleratedFailures()).isZero();
      assertThat(degraded.groups().getFirst().voters().getLast().lag()).isPositive();
      assertThat(degraded.problems()).singleElement().asString().contains("node-n3 is unreachable");

      sim.node("n2").kill();
      sim.node("n2").disk().replace();
      sim.node("n2").restart();
      sim.node("n3").disk().replace();
      sim.node("n3").restart(); // Pekko admits no node while another is unreachable
      sim.runFor(Duration.ofSeconds(15));
      sim.node("n3").kill();
      assertThat(readiness(journal))
          .matches(it -> !it.healthy() && it.reason().contains("cluster-journal-1"));
      var down = status(journal);
      assertThat(down.toleratedFailures()).isEqualTo(-1);
      assertThat(down.groups().getFirst().voters())
          .extracting(Replica::node, Replica::state)
          .containsExactly(
              tuple("node-n1", State.UP),
              tuple("node-n2", State.NO_VOTE),
              tuple("node-n3", State.UNREACHABLE));
      assertThat(down.problems()).anyMatch(it -> it.contains("only [node-n1] can vote"));
      Health live =
          journal.await(
              "n1", on -> CompletableFuture.completedStage(JournalAdmin.get(on).liveness()));
      assertThat(live.healthy()).as("a restart would not help").isTrue();
    }
  }

  @Test
  void runningNodeThatTheLeaderCannotReachIsNotToBeReplaced() {
    try (var sim = SimulatedJournal.builder(1, 0, node -> {}).start()) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth(1, Duration.ofMinutes(1));
      sim.runFor(Duration.ofSeconds(30)); // until no node counts as starting
      var others = new ArrayList<>(List.of("n1", "n2", "n3"));
      String leader = status(journal).groups().getFirst().leader().orElseThrow().substring(5);
      others.remove(leader);

      sim.network().cut(sim.node(others.getFirst()).id(), sim.node(leader).id());
      sim.runFor(Duration.ofSeconds(3));

      assertThat(journal.await(others.getLast(), on -> JournalAdmin.get(on).status()).problems())
          .singleElement()
          .asString()
          .startsWith("node-" + others.getFirst() + " is running")
          .doesNotContain("replace");
    }
  }
}
