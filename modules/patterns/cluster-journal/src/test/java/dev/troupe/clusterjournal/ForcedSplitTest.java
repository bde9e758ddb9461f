package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static dev.troupe.clusterjournal.OperatedJournal.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Expect;
import dev.troupe.clusterjournal.protocol.Split.ReadStanding;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Split.Standing;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Disks are lost around a split. Group 0 is on n1 to n3, and group 1 on n2 to n4. */
@Tag("slow")
@Tag("sweep")
class ForcedSplitTest {

  private static final String FOUR_NODES = SimulatedJournal.nodes("n1", "n2", "n3", "n4") + "\n";
  private static final String TWO_GROUPS = FOUR_NODES + "troupe.cluster-journal.groups = 2\n";

  /** An id of the load that moves to group 1. */
  private static final String MOVED = Character.toString(1000);

  private static void raiseGroups(OperatedJournal cluster, String more, String... nodes) {
    for (String node : nodes) {
      cluster.journal.restart(node, TWO_GROUPS + more);
    }
  }

  private static void awaitStanding(
      OperatedJournal cluster, String node, int group, Predicate<Standing> wanted) {
    Duration deadline = cluster.sim.time().plus(TIMEOUT);
    while (!wanted.test(
        cluster.journal.await(
            node,
            on ->
                JournalRuntime.in(on)
                    .read(group, new ReadStanding())
                    .handle((it, failure) -> it == null ? Standing.NONE : (Standing) it)))) {
      assertThat(cluster.sim.time()).isLessThan(deadline);
      cluster.sim.runFor(Duration.ofMillis(5));
    }
  }

  /** Its settings still have one group, so it does not resume the split by itself. */
  @Test
  void survivorThatMissedTheSplitDoesNotServeTheMovedIdsAgain() {
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      cluster.audit();
      cluster.crash("n1");
      raiseGroups(cluster, "", "n2", "n3", "n4", "n5");
      awaitStanding(cluster, "n5", 0, it -> !it.given().isEmpty());
      cluster.awaitWrites();
      cluster.pauseLoad();
      cluster.crash("n2", "n3");
      cluster.sim.node("n1").restart();
      cluster.awaitRunning("n1");

      cluster.journal.await(
          "n5", on -> JournalAdmin.get(on).forceNewCluster(names("n2", "n3"), false));

      var events =
          cluster.journal.await(
              "n1",
              on ->
                  SwarmWorkload.queries(on)
                      .currentEventsByPersistenceId(MOVED, 0, Long.MAX_VALUE)
                      .runWith(Sink.seq(), on));
      assertThat((long) events.size()).isEqualTo(cluster.acknowledged().get(MOVED));
    }
  }

  /** Starts group 1, but not the split. */
  private static void prepareSplit(OperatedJournal cluster) {
    cluster.audit();
    raiseGroups(cluster, "", "n5", "n2", "n3");
    cluster.journal.awaitHealth(1, TIMEOUT);
    cluster.journal.transferLeadership("n1"); // it has one group, so the split does not start yet
    raiseGroups(cluster, "", "n4");
    cluster.journal.awaitHealth("n5", 2, TIMEOUT);
    awaitStanding(cluster, "n5", 1, Standing.NONE::equals);
  }

  /** Crashes n4 when it has some of the parcels, but cannot have all. */
  private static void crashN4DuringTheCopy(OperatedJournal cluster) {
    prepareSplit(cluster);
    for (int slice = 600; slice < 630; slice++) {
      String id = Character.toString(slice);
      cluster.journal.await(
          "app", on -> SwarmStates.store(on).upsertObject(id, 1, "x".repeat(30_000), ""));
    }
    for (String node : List.of("n3", "n4")) { // makes each step of the copy long enough to be seen
      var disk = cluster.sim.node(node).disk();
      disk.settings(disk.settings().withForce(Latency.fixed(Duration.ofMillis(300))));
    }
    cluster.journal.transferLeadership("n2");
    awaitStanding(
        cluster, "n5", 1, it -> it.taking().filter(copy -> copy.parcels() >= 3).isPresent());
    cluster.sim.node("n4").crash();
  }

  private static Throwable failureOfForce(OperatedJournal cluster, List<String> lost) {
    cluster.sim.node("n4").disk().settings(DiskSettings.SOLID_STATE);
    cluster.sim.node("n4").restart();
    cluster.awaitRunning("n4");
    return cluster.journal.await(
        "n5",
        on ->
            JournalAdmin.get(on)
                .forceNewCluster(lost, false)
                .handle((any, failure) -> failure == null ? null : failure.getCause()));
  }

  @Test
  void groupIsNotForcedWhileItsSlicesAreHalfCopied() {
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      crashN4DuringTheCopy(cluster);
      cluster.crash("n2", "n3", "n4");
      assertThat(failureOfForce(cluster, names("n2", "n3")))
          .hasMessageContainingAll("split", "restore a backup");
    }
  }

  @Test
  void forceFailsIfTheOnlyCompleteCopiesOfTheMovedSlicesAreLost() {
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      crashN4DuringTheCopy(cluster);
      awaitStanding(cluster, "n5", 0, it -> !it.given().isEmpty());
      cluster.pauseLoad();
      cluster.crash("n2", "n3", "n4");
      assertThat(failureOfForce(cluster, names("n2", "n3")))
          .isNotInstanceOf(RejectedException.class)
          .hasMessageContainingAll("split", "restore a backup");
    }
  }

  @Test
  void groupThatMissedItsWholeSplitDoesNotServeItsIdsAsEmpty() {
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      prepareSplit(cluster);
      cluster.crash("n4");
      cluster.journal.transferLeadership("n2");
      awaitStanding(cluster, "n5", 0, it -> !it.given().isEmpty());
      cluster.awaitWrites();
      cluster.pauseLoad();
      cluster.crash("n2", "n3");
      assertThat(failureOfForce(cluster, names("n2", "n3")))
          .hasMessageContaining("restore a backup");
      long acknowledged = cluster.acknowledged().get(MOVED);
      cluster.resumeLoad();
      cluster.sim.runFor(Duration.ofSeconds(20));
      assertThat(cluster.acknowledged()).containsEntry(MOVED, acknowledged);
    }
  }

  @Test
  void splitThatHasCopiedNothingResumesAfterTheForce() {
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      prepareSplit(cluster);
      cluster.pauseLoad();
      var first = new Expect(new Share(1, new Slices(512, 1023)), 1);
      cluster.journal.await("n5", on -> JournalRuntime.in(on).change(1, first));
      cluster.crash("n2", "n3", "n4");
      assertThat(failureOfForce(cluster, names("n2", "n3"))).isNull();
      raiseGroups(cluster, "", "n1");
      awaitStanding(cluster, "n5", 0, it -> !it.given().isEmpty());
      cluster.resumeLoad();
      cluster.audit();
    }
  }

  /** A force raises only the existing groups above {@code max-feature-level}. */
  @Test
  void idsWithFencingTokensDoNotMoveToAGroupThatHasNone() {
    String level = "troupe.replicated-log.max-feature-level = ";
    try (var cluster = new OperatedJournal(1, FOUR_NODES)) {
      cluster.audit();
      long before = new TokenHolder(cluster, "app").token();
      raiseGroups(cluster, level + 1, "n1", "n2", "n3", "n4", "n5");
      cluster.sim.runFor(Duration.ofSeconds(20));
      assertThat(new TokenHolder(cluster, "n5").token()).isGreaterThan(before);

      raiseGroups(cluster, level + 2, "n1", "n2", "n3", "n4", "n5");
      awaitStanding(cluster, "n5", 0, it -> !it.given().isEmpty());
      assertThat(new TokenHolder(cluster, "n5").token()).isGreaterThan(before + 1);
    }
  }
}
