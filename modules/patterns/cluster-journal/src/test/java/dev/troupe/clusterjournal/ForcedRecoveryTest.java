package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static dev.troupe.clusterjournal.OperatedJournal.names;
import static dev.troupe.clusterjournal.OperatedJournal.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin.Recovery;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeId;
import dev.troupe.journal.tools.JournalFolder;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("sweep")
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
      assertThat(cluster.status().problems()).anyMatch(it -> it.contains("too few replicas"));
      cluster.startEmpty("n3");
      cluster.awaitRunning("n3");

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
   * Leaves n1 as the only replica, without the last writes. The actors remember those, and are
   * idle. Returns the offset of a consumer that has seen them.
   */
  private static Offset loseWrites(OperatedJournal cluster, Runnable whileN1IsDown) {
    cluster.audit();
    cluster.pauseLoad();
    var replicated = cluster.acknowledged();
    cluster.crash("n1");
    cluster.resumeLoad();
    cluster.awaitWrites();
    cluster.sim.runFor(Duration.ofSeconds(5));
    whileN1IsDown.run();
    cluster.pauseLoad();
    Offset seen = cluster.journal.await("app", on -> SwarmWorkload.queries(on).newest());
    cluster.crash("n2", "n3");
    cluster.sim.node("n1").restart();
    cluster.awaitRunning("n1");
    cluster.rewindTo(replicated);
    return seen;
  }

  private static Offset loseWrites(OperatedJournal cluster) {
    return loseWrites(cluster, () -> {});
  }

  private static CompletionStage<Recovery> force(ActorSystem<?> caller) {
    return JournalAdmin.get(caller).forceNewCluster(names("n2", "n3"), false);
  }

  private static long events(OperatedJournal cluster) {
    return cluster.acknowledged().values().stream().mapToLong(it -> it).sum();
  }

  private static void assertNoGapAndNoMissedEvent(OperatedJournal cluster, Offset seen) {
    long kept = events(cluster);
    cluster.resumeLoad();
    cluster.audit();
    cluster.pauseLoad();
    var later =
        cluster.journal.await(
            "app",
            on ->
                SwarmWorkload.queries(on)
                    .currentEventsByTag("number", seen)
                    .runWith(Sink.seq(), on));
    assertThat(later).hasSize((int) (events(cluster) - kept));
  }

  private static void assertOldDisksAreStopped(OperatedJournal cluster) {
    cluster.exits.clear();
    List.of("n2", "n3").forEach(node -> cluster.sim.node(node).restart());
    cluster.sim.eventually(TIMEOUT, "both old disks stop", () -> cluster.exits.size() >= 2);
    assertThat(cluster.exits).containsOnlyKeys("n2", "n3");
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.INITIAL, FeatureLevel.NEWEST})
  void lostWritesLeaveNoGapAndConsumersMissNoLaterEvent(int level) {
    String maxLevel = "troupe.replicated-log.max-feature-level = " + level;
    try (var cluster = new OperatedJournal(1, maxLevel)) {
      Offset seen = loseWrites(cluster);
      assertThat(cluster.journal.await("app", ForcedRecoveryTest::force).groups())
          .allMatch(it -> it.mayBeLost().contains("no leader since it started"))
          .allMatch(it -> it.mayBeLost().contains("rollback") == (level < FeatureLevel.LEVEL_2));
      assertNoGapAndNoMissedEvent(cluster, seen);
    }
  }

  @Test
  void survivorWithoutAnyEventSkipsTheLostPositionsToo() {
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.pauseLoad();
      cluster.journal.awaitHealth(1, TIMEOUT);
      var none = cluster.acknowledged();
      cluster.crash("n1");
      cluster.resumeLoad();
      cluster.awaitWrites();
      cluster.pauseLoad();
      Offset seen = cluster.journal.await("app", on -> SwarmWorkload.queries(on).newest());
      cluster.crash("n2", "n3");
      cluster.sim.node("n1").restart();
      cluster.awaitRunning("n1");
      cluster.rewindTo(none);
      cluster.journal.await("app", ForcedRecoveryTest::force);
      cluster.journal.await(
          "app", on -> JournalRuntime.in(on).change(0, AdvancePosition.CHECKPOINT));
      cluster.sim.runFor(Duration.ofMinutes(3)); // until the files have been scrubbed
      assertThat(cluster.exits).isEmpty();
      assertNoGapAndNoMissedEvent(cluster, seen);
    }
  }

  /** The caller crashes when the first of its requests arrives. */
  @Test
  void interruptedForceLeavesNoGroupHalfForcedAndCanBeRepeated() {
    try (var cluster = new OperatedJournal(1, TWO_GROUPS)) {
      Offset seen = loseWrites(cluster);
      var network = cluster.sim.network();
      var hasArrived = new AtomicBoolean();
      network.observe(
          (from, to, what) ->
              () -> {
                if (what.endsWith("ForceNewCluster") && !hasArrived.getAndSet(true)) {
                  network.cut(from, to);
                }
              });
      cluster.sim.node("n4").call("force", ForcedRecoveryTest::force);
      cluster.sim.eventually(TIMEOUT, "the survivor gets a request", hasArrived::get);
      cluster.crash("n4");

      assertThat(cluster.journal.await("app", ForcedRecoveryTest::force).groups()).hasSize(1);
      assertNoGapAndNoMissedEvent(cluster, seen);
      assertOldDisksAreStopped(cluster);
    }
  }

  @Test
  void actorsOfANodeThatIsPausedDuringTheForceLeaveNoGap() {
    try (var cluster = new OperatedJournal(1, "")) {
      Offset seen = loseWrites(cluster);
      cluster.sim.node("app").pause();
      cluster.journal.await("n1", ForcedRecoveryTest::force);
      cluster.sim.node("app").resume();
      assertNoGapAndNoMissedEvent(cluster, seen);
    }
  }

  @Test
  void fencingTokensRiseAboveTheLostOnes() {
    try (var cluster = new OperatedJournal(1, "")) {
      var lost = new AtomicLong();
      loseWrites(cluster, () -> lost.set(new TokenHolder(cluster, "app").token()));
      cluster.journal.await("app", ForcedRecoveryTest::force);
      assertThat(new TokenHolder(cluster, "app").token()).isGreaterThan(lost.get());
    }
  }

  /** The caller's survey misses the quorum, so only the survivor can tell that there is one. */
  @Test
  void rejectedForceStopsNoActor() {
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.audit();
      cluster.journal.awaitHealth(1, TIMEOUT);
      cluster.journal.transferLeadership("n2");
      var actor = new TokenHolder(cluster, "app");
      assertThat(actor.writes()).isTrue();
      var others = List.of(new NodeId("n2"), new NodeId("n3"));
      cluster.sim.network().partition(List.of(new NodeId("n4")), others);

      Throwable failure =
          cluster.journal.await("n4", on -> force(on).handle((any, it) -> Failures.cause(it)));
      assertThat(failure)
          .isInstanceOf(RejectedException.class)
          .hasMessageContaining("node-n2 leads");
      assertThat(actor.writes()).isTrue();
    }
  }

  @SimulationTest(seeds = 1)
  void oldQuorumThatReturnsIsStoppedAndDisturbsNothing(long seed) {
    try (var cluster = new OperatedJournal(seed, TWO_GROUPS)) {
      loseWrites(cluster);
      cluster.journal.await("app", ForcedRecoveryTest::force);
      cluster.resumeLoad();
      cluster.audit();
      for (int restarts = 0; restarts < 2; restarts++) {
        assertOldDisksAreStopped(cluster);
        cluster.audit();
      }
      assertThat(voters(cluster.status())).containsExactly("node-n1");
    }
  }

  @Test
  void journalWhoseLogsWereAllRepairedKeepsItsData() throws IOException {
    try (var cluster = new OperatedJournal(1, TWO_GROUPS)) {
      cluster.audit();
      cluster.crash("n1", "n2", "n3");
      for (String node : List.of("n1", "n2", "n3")) {
        JournalFolder.markRaftLogsTruncated(cluster.sim.node(node).disk().folder("journal"));
        cluster.sim.node(node).restart();
      }
      cluster.awaitRunning("n1", "n2", "n3");
      cluster.admin(it -> it.forceNewCluster(names("n1", "n2", "n3"), false));
      assertThat(cluster.awaitRedundancy(3).problems()).isEmpty();
      cluster.audit();
      assertThat(cluster.exits).isEmpty();
    }
  }

  @Test
  void volumeOfASingleNodeJournalStopsNoOtherNode() {
    DiskImage foreign;
    try (var single =
        new OperatedJournal(
            2,
            "troupe.cluster-journal { nodes = [node-n3], replication-factor = 1, groups = 2 }")) {
      single.audit();
      foreign = single.sim.node("n3").disk().backup();
    }
    var builder =
        SimulatedJournal.builder(1, 2, node -> {}).allowFailure(IllegalStateException.class);
    try (var cluster = new OperatedJournal(builder)) {
      cluster.audit();
      cluster.crash("n3");
      cluster.sim.node("n3").disk().restore(foreign);
      cluster.sim.node("n3").restart();
      cluster.sim.runFor(Duration.ofSeconds(15));
      cluster.audit();
      assertThat(cluster.exits).containsOnlyKeys("n3");
      assertThat(cluster.journal.await("n1", on -> JournalAdmin.get(on).status()).groups())
          .hasSize(1);
    }
  }
}
