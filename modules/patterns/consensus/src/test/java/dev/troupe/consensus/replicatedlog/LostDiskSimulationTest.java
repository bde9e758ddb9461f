package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.journal.tools.JournalFolder;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.disk.DiskImage;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group heals without an operator when voters return with an empty disk or an old copy. */
class LostDiskSimulationTest {

  private int written;

  private static Simulation start(String overrides) {
    var settings = Settings.small(overrides);
    return Simulation.seeded(1)
        .nodes(3, node -> Replicator.create(node, "test", Words::new, settings))
        .start();
  }

  /** The reply counts all words, so it shows that none was lost. */
  private void write(Simulation sim) {
    var applied =
        new GroupProbe(sim)
            .retryUntil(
                Applied.class,
                Duration.ofSeconds(10),
                to -> new Propose(Propose.NO_SESSION, 1, Bytes.of("word"), to));
    assertThat(applied.result().text()).isEqualTo(Integer.toString(++written));
  }

  private static SimulatedNode leader(Simulation sim) {
    return sim.node(new GroupProbe(sim).leader().orElseThrow());
  }

  private static List<SimulatedNode> followers(Simulation sim) {
    var leader = leader(sim);
    return sim.nodes().stream().filter(node -> node != leader).toList();
  }

  private static void restartEmpty(SimulatedNode node) {
    node.crash();
    node.disk().replace();
    node.restart();
  }

  private void assertEveryDiskCanBeReplacedInTurn(String settings) {
    try (var sim = start(settings)) {
      for (SimulatedNode node : sim.nodes()) {
        for (int i = 0; i < 10; i++) {
          write(sim);
        }
        restartEmpty(node);
        sim.runFor(Duration.ofSeconds(2));
        assertThat(new GroupProbe(sim).status(node.id().name()).orElseThrow().missing()).isEmpty();
      }
      leader(sim).crash();
      write(sim);
    }
  }

  @Test
  void everyDiskCanBeReplacedInTurn() {
    assertEveryDiskCanBeReplacedInTurn("");
  }

  /** This rule allows no configuration of two voters, so the voter cannot be removed first. */
  @Test
  void everyDiskCanBeReplacedInTurnUnderAZoneQuorum() {
    assertEveryDiskCanBeReplacedInTurn(
        "quorum { kind = zones, zones { a = [n1], b = [n2], c = [n3] } }");
  }

  /** The leader steps down while the voter is away, and the next one needs it to commit. */
  @Test
  void voterThatEveryCommitNeedsIsReadmittedByANewLeader() {
    try (var sim = start("quorum { kind = flexible, second = 3 }")) {
      write(sim);
      var follower = followers(sim).getFirst();
      follower.crash();
      sim.runFor(Duration.ofSeconds(1));
      follower.disk().replace();
      follower.restart();
      sim.runFor(Duration.ofSeconds(2));
      write(sim);
      assertThat(count(sim, "voter-readmitted")).isEqualTo(1);
    }
  }

  @Test
  void leaderThatStaysInOfficeReadmitsTwoEmptyDisks() {
    try (var sim = start("min-election-timeout = 1s, max-election-timeout = 2s")) {
      write(sim);
      followers(sim).forEach(LostDiskSimulationTest::restartEmpty);
      sim.runFor(Duration.ofSeconds(2));
      leader(sim).crash();
      write(sim);
    }
  }

  @Test
  void twoEmptyDisksElectNobodyAndReportTheirLostVotes() {
    try (var sim = start("")) {
      write(sim);
      var lost = List.of(leader(sim), followers(sim).getFirst());
      lost.forEach(LostDiskSimulationTest::restartEmpty);
      sim.runFor(Duration.ofSeconds(3));
      assertThat(new GroupProbe(sim).leader()).isEmpty();
      for (SimulatedNode node : lost) {
        assertThat(new GroupProbe(sim).status(node.id().name()).orElseThrow().missing())
            .extracting(Missing::node)
            .contains(node.id());
      }
    }
  }

  private static long count(Simulation sim, String event) {
    return sim.events().stream().filter(it -> it.what().equals(event)).count();
  }

  /** Pauses the candidate with the voter's vote in its mailbox, and cuts it off from the leader. */
  private static void pauseWithAVote(Simulation sim, SimulatedNode candidate, SimulatedNode voter) {
    var leader = leader(sim);
    long campaigns = count(sim, "candidate");
    new GroupProbe(sim)
        .ask(leader.id().name(), to -> new TransferLeadership(1, candidate.id(), to));
    sim.eventually(Duration.ofSeconds(1), "a campaign", () -> count(sim, "candidate") > campaigns);
    sim.network().partition(List.of(candidate.id()), List.of(leader.id()));
    sim.network().hold(voter.id(), candidate.id());
    sim.runFor(Duration.ofMillis(100));
    candidate.pause();
    sim.network().release(voter.id(), candidate.id());
    sim.runFor(Duration.ofMillis(20));
    sim.network().cut(voter.id(), candidate.id());
  }

  @Test
  void candidateThatResumesWithTheVoteOfALostDiskNeitherCommitsNorReads() {
    // With its long timeout, n3 handles the vote before any timer when it resumes.
    var slow = Settings.small("min-election-timeout = 5s, max-election-timeout = 6s");
    var usual = Settings.small("");
    try (var sim =
        Simulation.seeded(1)
            .nodes(
                3,
                node ->
                    Replicator.create(
                        node, "test", Words::new, node.id().name().equals("n3") ? slow : usual))
            .start()) {
      write(sim);
      sim.runFor(Duration.ofMillis(200));
      var third = leader(sim);
      var candidate = sim.node("n3");
      var voter = followers(sim).getFirst();
      pauseWithAVote(sim, candidate, voter);
      write(sim); // in a later term, by the other two
      sim.network().partition(List.of(voter.id()), List.of(third.id()));
      restartEmpty(voter);
      sim.network().heal(voter.id(), candidate.id());
      sim.runFor(Duration.ofMillis(100));

      long elections = count(sim, "leader-elected");
      candidate.resume();
      sim.eventually(
          Duration.ofSeconds(1),
          "it leads its old term",
          () -> count(sim, "leader-elected") > elections);
      String stale = candidate.id().name();
      var read =
          new GroupProbe(sim).ask(stale, to -> new Read(1, ReadPolicy.LEASE, Bytes.NONE, to));
      var wrote =
          new GroupProbe(sim)
              .ask(stale, to -> new Propose(Propose.NO_SESSION, 2, Bytes.of("stale"), to));
      sim.runFor(Duration.ofSeconds(2));
      assertThat(wrote).singleElement().isNotInstanceOf(Applied.class);
      assertThat(read).singleElement().isNotInstanceOf(Value.class);

      sim.network().healAll();
      write(sim);
    }
  }

  @Test
  void followerWithAnOldCopyOfItsDiskTakesANewIdentityAndCatchesUp() {
    try (var sim = start("")) {
      write(sim);
      var follower = followers(sim).getFirst();
      var backup = follower.disk().backup();
      long before = identity(sim, follower.id());
      write(sim);
      sim.runFor(Duration.ofMillis(200));
      follower.crash();
      follower.disk().restore(backup);
      follower.restart();
      sim.runFor(Duration.ofSeconds(2));
      assertThat(identity(sim, follower.id())).isNotEqualTo(before);
      leader(sim).crash();
      write(sim);
    }
  }

  private static long identity(Simulation sim, NodeId node) {
    return new GroupProbe(sim)
        .status(leader(sim).id().name())
        .orElseThrow()
        .members()
        .identities()
        .get(node);
  }

  private static void empty(SimulatedNode node, String folder) throws IOException {
    var files = node.disk().folder(folder);
    for (String file : files.list()) {
      files.delete(file);
    }
    files.forceFolder();
  }

  private void writeSeveralSnapshots(Simulation sim) {
    for (int i = 0; i < 30; i++) {
      write(sim);
    }
  }

  private interface Damage {
    void to(SimulatedNode node) throws IOException;
  }

  /** The last write is only on the leader, which is down, and on the first follower. */
  private void assertDamagedFollowerElectsNobody(Simulation sim, Damage damage) throws IOException {
    var leader = leader(sim);
    var followers = followers(sim);
    followers.getLast().crash();
    write(sim);
    leader.crash();
    followers.getFirst().crash();
    damage.to(followers.getFirst());
    for (int start = 0; start < 2; start++) {
      followers.forEach(SimulatedNode::restart);
      sim.runFor(Duration.ofSeconds(2));
      assertThat(new GroupProbe(sim).leader()).isEmpty();
      followers.forEach(SimulatedNode::crash);
    }
    sim.nodes().forEach(SimulatedNode::restart);
    sim.runFor(Duration.ofSeconds(2));
    assertThat(count(sim, "voter-readmitted")).isEqualTo(1);
    followers.getFirst().crash();
    followers.getFirst().restart();
    leader.crash();
    write(sim);
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal", "snapshots"})
  void partlyEmptiedDiskHasNoVoteUntilItHasCaughtUp(String folder) throws IOException {
    try (var sim = start("")) {
      writeSeveralSnapshots(sim);
      assertDamagedFollowerElectsNobody(sim, node -> empty(node, folder));
      assertThat(count(sim, "log-incomplete")).isEqualTo(1);
    }
  }

  @Test
  void onlyVoterWithoutItsSnapshotsDoesNotStart() throws IOException {
    try (var sim = start("voters = [n1]")) {
      writeSeveralSnapshots(sim);
      sim.node("n1").crash();
      empty(sim.node("n1"), "snapshots");
      assertThatThrownBy(
              () -> {
                sim.node("n1").restart();
                sim.runFor(Duration.ofSeconds(1));
              })
          .hasMessageContaining("Put the snapshot folder back");
    }
  }

  @Test
  void repairedLogHasNoVoteUntilItHasCaughtUp() throws IOException {
    try (var sim = start("")) {
      write(sim);
      assertDamagedFollowerElectsNobody(
          sim, node -> JournalFolder.markRaftLogsTruncated(node.disk().folder("journal")));
    }
  }

  /** The witness has never received a message from that follower, and has restarted since. */
  @Test
  void oldCopyOfADiskHasNoVoteIfAnotherFollowerKnowsOfLaterWrites() throws IOException {
    try (var sim = start("")) {
      write(sim);
      var copy = followers(sim).getFirst().disk().backup();
      write(sim);
      sim.runFor(Duration.ofMillis(1500));
      assertDamagedFollowerElectsNobody(sim, node -> node.disk().restore(copy));
      assertThat(count(sim, "disk-outdated")).isEqualTo(1);
    }
  }

  @Test
  void diskOfAnotherHistoryStopsItsMember() {
    try (var sim = start("")) {
      write(sim);
      sim.runFor(Duration.ofMillis(200));
      var foreign = sim.node("n3").disk().backup();
      sim.nodes().forEach(LostDiskSimulationTest::restartEmpty);
      written = 0;
      writeSeveralSnapshots(sim);
      sim.node("n3").crash();
      sim.node("n3").disk().restore(foreign);
      sim.node("n3").restart();
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(3)))
          .hasMessageContaining("belongs to another cluster");
      assertThat(count(sim, "voter-readmitted")).isZero();
    }
  }

  @Test
  void groupWhoseLogsWereAllRepairedIsForcedWithItsData() throws IOException {
    try (var sim = start("")) {
      write(sim);
      String newest = leader(sim).id().name();
      var others = followers(sim).stream().map(SimulatedNode::id).toList();
      for (SimulatedNode node : sim.nodes()) {
        node.crash();
        JournalFolder.markRaftLogsTruncated(node.disk().folder("journal"));
      }
      sim.nodes().forEach(SimulatedNode::restart);
      sim.runFor(Duration.ofSeconds(2));
      assertThat(new GroupProbe(sim).leader()).isEmpty();
      new GroupProbe(sim).ask(newest, to -> new ReplicatedLog.FoundAnew(1, others, to));
      write(sim);
    }
  }

  @Test
  void groupThatLostWritesThroughRelaxedFsyncWaitsToBeForced() {
    var settings = Settings.small("");
    try (var sim =
        Simulation.seeded(1)
            .nodes(3, node -> Replicator.create(node, "test", Words::new, settings))
            .config("troupe.journal { fsync = interval, fsync-interval = 1s }")
            .start()) {
      sim.runFor(Duration.ofSeconds(3));
      for (int i = 0; i < 15; i++) {
        write(sim);
      }
      sim.runFor(Duration.ofMillis(100));
      sim.nodes().forEach(SimulatedNode::crash);
      sim.nodes().forEach(SimulatedNode::restart);
      sim.runFor(Duration.ofSeconds(3));
      var probe = new GroupProbe(sim);
      assertThat(probe.leader()).isEmpty();
      var byLog =
          sim.nodes().stream()
              .map(it -> probe.status(it.id().name()).orElseThrow())
              .sorted(Comparator.comparingLong(ReplicatedLog.Status::last))
              .map(ReplicatedLog.Status::node)
              .toList();
      probe.ask(
          byLog.getLast().name(), to -> new ReplicatedLog.FoundAnew(1, byLog.subList(0, 2), to));
      probe.retryUntil(
          Applied.class,
          Duration.ofSeconds(3),
          to -> new Propose(Propose.NO_SESSION, 1, Bytes.of("word"), to));
    }
  }

  /**
   * Returns a group whose n3 is down, with the disk of a cluster in which it was the only voter.
   */
  private Simulation startWithDiskOfAnOnlyVoter(NodeId... learners) {
    DiskImage foreign;
    try (var other = start("voters = [n3]")) {
      new GroupProbe(other)
          .retryUntil(
              ReplicatedLog.MembersChanged.class,
              Duration.ofSeconds(5),
              to ->
                  new ReplicatedLog.ChangeMembers(
                      1, List.of(new NodeId("n3")), List.of(learners), to));
      other.runFor(Duration.ofSeconds(2));
      foreign = other.node("n3").disk().backup();
    }
    var sim = start("");
    write(sim);
    sim.runFor(Duration.ofMillis(200));
    sim.node("n3").crash();
    sim.node("n3").disk().restore(foreign);
    return sim;
  }

  @Test
  void foreignOnlyVoterStops() {
    try (var sim = startWithDiskOfAnOnlyVoter()) {
      sim.node("n3").restart();
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(3)))
          .hasMessageContaining("belongs to another cluster");
    }
  }

  @Test
  void foreignOnlyVoterStopsNoMemberThatLacksALeader() {
    try (var sim = startWithDiskOfAnOnlyVoter(new NodeId("n1"))) {
      sim.node("n2").crash();
      sim.runFor(Duration.ofSeconds(1));
      sim.node("n3").restart();
      sim.runFor(Duration.ofSeconds(2));
      assertThat(count(sim, "foreign-member")).isPositive();
      sim.node("n3").crash();
      sim.node("n2").restart();
      write(sim);
    }
  }
}
