package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static dev.troupe.clusterjournal.OperatedJournal.names;
import static dev.troupe.clusterjournal.OperatedJournal.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@SuppressWarnings("deprecation") // the released entry points must keep working
@Tag("sweep")
class ResizingTest {

  private static final String FIVE = SimulatedJournal.nodes("n1", "n2", "n3", "n4", "n5");

  private static void list(OperatedJournal cluster, String settings, String... nodes) {
    Stream.of(nodes).forEach(node -> cluster.journal.restart(node, settings));
    cluster.awaitRunning(nodes);
  }

  private static JournalStatus resize(OperatedJournal cluster, int factor, String... nodes) {
    assertThat(cluster.admin(it -> it.resize(names(nodes), factor, TIMEOUT)).resizing()).isEmpty();
    JournalStatus status = cluster.awaitRedundancy(factor);
    assertThat(voters(status)).containsExactlyElementsOf(names(nodes));
    cluster.audit();
    return status;
  }

  @SimulationTest(seeds = 1)
  void journalGrowsFromOneNodeToFiveAndShrinksToThreeUnderLoad(long seed) {
    String one = "troupe.cluster-journal { nodes = [node-n1], replication-factor = 1, groups = 2 }";
    try (var cluster = new OperatedJournal(seed, one)) {
      cluster.audit();
      list(cluster, FIVE + ", troupe.cluster-journal.replication-factor = 3", "n2", "n3");
      assertThat(cluster.status().problems()).anyMatch(it -> it.contains("too few replicas"));
      assertThat(resize(cluster, 3, "n1", "n2", "n3").problems())
          .singleElement()
          .asString()
          .contains("node-n1 has troupe.cluster-journal.nodes = [node-n1]");

      list(cluster, FIVE + ", troupe.cluster-journal.replication-factor = 3", "n4", "n5");
      resize(cluster, 3, "n1", "n2", "n3", "n4", "n5");
      resize(cluster, 5, "n1", "n2", "n3", "n4", "n5");
      resize(cluster, 3, "n3", "n4", "n5");

      // The settings of app list only n1, and n3 to n5 would start their groups elsewhere.
      cluster.crash("n1", "n2");
      Stream.of("n3", "n4", "n5").forEach(node -> cluster.journal.restart(node, ""));
      assertThat(voters(cluster.awaitRedundancy(3)))
          .containsExactlyElementsOf(names("n3", "n4", "n5"));
      cluster.audit();
    }
  }

  @SimulationTest(seeds = 1)
  void resizingCompletesAfterItsCallerAndItsLeaderCrash(long seed) {
    try (var cluster = new OperatedJournal(seed, FIVE + ", troupe.cluster-journal.groups = 2")) {
      cluster.audit();
      String leader = cluster.awaitRedundancy(3).groups().getFirst().leader().orElseThrow();
      var caller = cluster.sim.node(leader.substring("node-".length()));
      var all = names("n1", "n2", "n3", "n4", "n5");
      caller.call("resize", on -> JournalAdmin.get(on).resize(all, 5, TIMEOUT));
      var halfway = cluster.awaitStatus(it -> !it.groups().getFirst().learners().isEmpty());
      caller.crash();
      assertThat(halfway.resizing()).get().asString().contains("0 of 2 groups");

      cluster.awaitStatus(it -> it.resizing().isEmpty());
      caller.restart();
      cluster.awaitRedundancy(5);
      cluster.audit();
    }
  }

  @Test
  void resizingThatWaitsForADeadNodeIsVisibleAndCanBeSuperseded() {
    try (var cluster = new OperatedJournal(1, FIVE)) {
      cluster.audit();
      cluster.awaitRunning("n4");
      cluster.sim.after(Duration.ofMillis(100), () -> cluster.sim.node("n4").crash());
      assertThat(cluster.failure(it -> it.replace("node-n3", "node-n4", Duration.ofSeconds(5))))
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("It continues");
      assertThat(cluster.status().problems()).anyMatch(it -> it.contains("waiting for node-n4"));
      resize(cluster, 3, "n1", "n2", "n3");
    }
  }

  @Test
  void mistypedRequestsAreRejectedAndARepeatedReplacementSucceeds() {
    try (var cluster = new OperatedJournal(1, FIVE)) {
      cluster.audit();
      cluster.awaitRunning("n4");
      for (var request :
          List.of(
              List.of("node3", "nobody", "'node3' holds no replica"),
              List.of("node3", "node-n1", "'node3' holds no replica"),
              List.of("node-n3", "nobody", "nobody has not answered"),
              List.of("node-n3", "node-app", "node-app has not answered"),
              List.of("node-n3", "no body", "not a valid node id"),
              List.of("node-n3", "node-n3", "cannot replace itself"),
              List.of("node-n3", "node-n1", "already a voter"))) {
        assertThat(cluster.failure(it -> it.replace(request.get(0), request.get(1), TIMEOUT)))
            .isInstanceOf(RejectedException.class)
            .hasMessageContaining(request.get(2));
      }
      assertThat(cluster.failure(it -> it.resize(names("n1", "n2"), 3, TIMEOUT)))
          .hasMessageContaining("list at least 3");
      assertThat(cluster.failure(it -> it.resize(names("n1", "n2", "n9"), 3, TIMEOUT)))
          .hasMessageContaining("node-n9 has not answered");
      Throwable released =
          cluster.journal.await(
              "app",
              on ->
                  JournalNodes.replace(on, "node3", "nobody", TIMEOUT)
                      .handle((done, failure) -> Failures.cause(failure)));
      assertThat(released).isInstanceOf(RejectedException.class);

      cluster.crash("n3");
      cluster.awaitRunning("n4");
      for (int i = 0; i < 2; i++) {
        assertThat(voters(cluster.admin(it -> it.replace("node-n3", "node-n4", TIMEOUT))))
            .containsExactlyElementsOf(names("n1", "n2", "n4"));
      }
      cluster.crash("n2");
      cluster.audit();
    }
  }

  @Test
  void nodeIsReplacedBelowTheFeatureLevelThatRecordsPlans() {
    try (var cluster =
        new OperatedJournal(1, FIVE + ", troupe.replicated-log.max-feature-level = 0")) {
      cluster.audit();
      cluster.crash("n3");
      for (int i = 0; i < 2; i++) {
        cluster.journal.await("app", on -> JournalNodes.replace(on, "node-n3", "node-n4", TIMEOUT));
      }
      assertThat(voters(cluster.awaitRedundancy(3)))
          .containsExactlyElementsOf(names("n1", "n2", "n4"));
      cluster.audit();
    }
  }

  @SimulationTest(seeds = 1)
  void eachLostVolumeHealsByItselfUnderItsName(long seed) {
    try (var cluster = new OperatedJournal(seed, "troupe.cluster-journal.groups = 2")) {
      cluster.audit();
      for (String node : List.of("n1", "n2", "n3")) {
        cluster.crash(node);
        cluster.startEmpty(node);
        assertThat(cluster.awaitRedundancy(3).problems()).isEmpty();
      }
      cluster.audit();
    }
  }
}
