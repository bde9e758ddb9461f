package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static dev.troupe.clusterjournal.OperatedJournal.names;
import static dev.troupe.clusterjournal.OperatedJournal.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ForcedRecoveryTest {

  private static final String TWO_GROUPS = "troupe.cluster-journal.groups = 2";

  private static void assertRejected(OperatedJournal cluster, List<String> lost, String reason) {
    assertThat(cluster.failure(it -> it.forceNewCluster(lost, false)))
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining(reason);
  }

  @SimulationTest(seeds = 1)
  void journalWithOneDiskLeftRecoversAndRegainsItsRedundancy(long seed) {
    try (var cluster = new OperatedJournal(seed, TWO_GROUPS)) {
      cluster.audit();
      assertRejected(cluster, names("n2", "n3"), "every group has a quorum");
      cluster.pauseLoad();
      cluster.crash("n2", "n3");
      cluster.resumeLoad();
      cluster.startEmpty("n2");
      cluster.awaitRunning("n2");
      assertRejected(cluster, names("n2"), "node-n3 is a voter");
      assertRejected(cluster, names("n2", "n3", "n9"), "'node-n9' holds no replica");
      assertRejected(cluster, names("n1", "n2", "n3"), "node-n1 is running");

      var dryRun = cluster.admin(it -> it.forceNewCluster(names("n2", "n3"), true));
      assertThat(dryRun.groups())
          .hasSize(2)
          .allMatch(it -> it.voters().equals(names("n1")))
          .allMatch(it -> it.mayBeLost().contains("last had a leader at"));
      assertThat(cluster.status().toleratedFailures()).isEqualTo(-1);

      assertThat(cluster.admin(it -> it.forceNewCluster(names("n2", "n3"), false)).applied())
          .isTrue();
      cluster.audit();
      cluster.startEmpty("n3");
      cluster.awaitRunning("n3");
      cluster.admin(it -> it.resize(names("n1", "n2", "n3"), 3, TIMEOUT));
      assertThat(cluster.awaitRedundancy(3).problems()).isEmpty();
      cluster.crash("n1");
      cluster.audit();
      assertThat(cluster.exits).isEmpty();
    }
  }

  @Test
  void groupWithoutAnySurvivorIsNotForced() {
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.audit();
      cluster.sim.runFor(Duration.ofSeconds(2));
      cluster.crash("n1", "n2", "n3");
      assertRejected(cluster, names("n1", "n2", "n3"), "or restore a backup");
    }
  }

  /**
   * Leaves n1 without the last writes, and forces it while the actors, which remember those writes,
   * are idle. Returns the offset of a consumer that has seen them.
   */
  private static Offset forceLaggingSurvivor(OperatedJournal cluster) {
    cluster.audit();
    cluster.pauseLoad();
    var replicated = cluster.acknowledged();
    cluster.crash("n1");
    cluster.resumeLoad();
    cluster.awaitWrites();
    cluster.sim.runFor(Duration.ofSeconds(5));
    cluster.pauseLoad();
    Offset seen = cluster.journal.await("app", on -> SwarmWorkload.queries(on).newest());
    cluster.crash("n2", "n3");
    cluster.sim.node("n1").restart();
    cluster.awaitRunning("n1");
    var recovery = cluster.admin(it -> it.forceNewCluster(names("n2", "n3"), false));
    assertThat(recovery.groups())
        .allMatch(it -> it.mayBeLost().contains("no leader since it started"));
    cluster.rewindTo(replicated);
    cluster.resumeLoad();
    return seen;
  }

  @Test
  void lostWritesLeaveNoGapAndConsumersMissNoLaterEvent() {
    try (var cluster = new OperatedJournal(1, "")) {
      Offset seen = forceLaggingSurvivor(cluster);
      var kept = cluster.acknowledged().values().stream().mapToLong(it -> it).sum();
      cluster.audit();
      cluster.pauseLoad();
      var later =
          cluster.journal.await(
              "app",
              on ->
                  SwarmWorkload.queries(on)
                      .currentEventsByTag("number", seen)
                      .runWith(Sink.seq(), on));
      var all = cluster.acknowledged().values().stream().mapToLong(it -> it).sum();
      assertThat(later).hasSize((int) (all - kept));
    }
  }

  @SimulationTest(seeds = 1)
  void oldQuorumThatReturnsIsStoppedAndDisturbsNothing(long seed) {
    try (var cluster = new OperatedJournal(seed, TWO_GROUPS)) {
      forceLaggingSurvivor(cluster);
      cluster.audit();
      for (int restarts = 0; restarts < 2; restarts++) {
        cluster.exits.clear();
        List.of("n2", "n3").forEach(node -> cluster.sim.node(node).restart());
        cluster.sim.eventually(TIMEOUT, "both old disks stop", () -> cluster.exits.size() >= 2);
        assertThat(cluster.exits).containsOnlyKeys("n2", "n3");
        cluster.audit();
      }
      assertThat(voters(cluster.status())).containsExactly("node-n1");
    }
  }
}
