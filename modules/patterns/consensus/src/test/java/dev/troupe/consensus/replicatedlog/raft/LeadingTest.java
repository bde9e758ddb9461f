package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.MS;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.append;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.change;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.command;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.entry;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.established;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.ChunkAnswer;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.TimeoutNow;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.OpenSession;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.SessionOpened;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a leader replicates and commits entries, and replies to clients. */
class LeadingTest {

  // Committing

  @Test
  void anEntryIsCommittedWhenAMajorityHasItOnDisk() {
    var leader = established("").request(command(7)).flush().store();
    assertThat(leader.answers).isEmpty();
    leader.accept("n3", 2);
    assertThat(leader.answers).containsExactly(new Applied(7, 2, Bytes.of("1")));
  }

  /** A leader that was elected with the vote of an old disk can lack committed entries. */
  @Test
  void acknowledgementBeyondTheLogIsIgnored() {
    var leader = established("").request(command(7)).flush().store();
    assertThat(leader.accept("n3", 9).commit()).isEqualTo(1);
  }

  /** Its disk works while the followers' do, and counts no sooner than it is done. */
  @Test
  void theLeadersOwnDiskIsNotCountedBeforeItHasWritten() {
    var leader = established("").request(command(7)).flush();
    assertThat(leader.sentTo("n2", Append.class)).hasSize(1);
    assertThat(leader.accept("n2", 2).commit()).isEqualTo(1);
    assertThat(leader.store().commit()).isEqualTo(2);
  }

  /** Raft figure 8: the entry of term 1 may still be replaced, however many have it. */
  @Test
  void anEntryOfAnOlderTermIsNotCommittedByCounting() {
    var stored =
        MemberFixture.image(
            1, Optional.empty(), Optional.empty(), List.of(entry(1, 1), entry(2, 1)));
    var leader = new MemberFixture("n1", "", stored).lead();
    leader.accept("n2", 2).accept("n3", 2);
    assertThat(leader.commit()).isZero();
    assertThat(leader.accept("n2", 3).commit()).isEqualTo(3);
  }

  @Test
  void aLearnerIsNotCounted() {
    var leader = established("");
    change(leader, List.of("n1", "n2", "n3"), List.of("n4"));
    leader.flush().store().accept("n2", 2);
    leader.request(command(7)).flush().store().accept("n4", 3);
    assertThat(leader.commit()).isEqualTo(2);
  }

  /** In the log it would stop every member, and again after each restart. */
  @Test
  void aCommandThatTheStateMachineCannotReadIsRefusedBeforeItIsInTheLog() {
    var leader = established("");
    leader.request(new Propose(0, 7, new Bytes(new byte[] {-1, 1}), null));
    assertThat(leader.answers).containsExactly(new Refused(7, "no word", true));
    assertThat(leader.protocol.server().log.lastIndex()).isEqualTo(1);
  }

  @Test
  void unreadableQueryFailsOnlyForItsClient() {
    var leader = established("");
    leader.request(
        new ReplicatedLog.Read(7, ReadPolicy.LOCAL, new Bytes(new byte[] {-1, 1}), null));
    assertThat(leader.answers)
        .containsExactly(new Refused(7, "the state machine cannot answer: no question", true));
  }

  // Sending

  /**
   * A small batch costs as much as a large one. Commands wait for the disk, not for more commands.
   */
  @Test
  void commandsDuringAWriteFormTheNextBatch() {
    var leader = established("").request(command(7)).flush();
    assertThat(leader.sentTo("n2", Append.class)).hasSize(1);
    leader.request(command(8)).request(command(9));
    assertThat(leader.protocol.wantsFlush()).isFalse();
    assertThat(leader.store().protocol.wantsFlush()).isTrue();
    leader.flush();
    assertThat(leader.sentTo("n2", Append.class))
        .singleElement()
        .satisfies(letter -> assertThat(letter.entries()).hasSize(2));
  }

  @Test
  void leaderWithAStalledDiskCommitsThroughItsFollowers() {
    var leader = established("").request(command(7)).flush();
    leader.request(command(8));
    leader.at(leader.protocol.wakeAt() / MS + 1).wakeup();
    leader.accept("n2", 3).accept("n3", 3);
    assertThat(leader.commit()).isEqualTo(3);
    assertThat(leader.answers).hasSize(2);
  }

  @Test
  void fullPipelineSendsTheBacklogAsOneBatch() {
    var leader = established("pipeline-depth = 2, batch-entries = 100");
    leader.accept("n2", 1);
    for (int i = 1; i <= 8; i++) {
      leader.request(command(i)).flush();
    }
    assertThat(leader.sentTo("n2", Append.class)).hasSize(2);
    leader.accept("n2", 2);
    var rest = leader.sentTo("n2", Append.class);
    assertThat(rest).singleElement();
    assertThat(rest.getFirst().entries()).hasSize(6);
  }

  @Test
  void lostEntriesAreResentInOrderFromTheMatchIndex() {
    var leader = established("pipeline-depth = 4, batch-entries = 1");
    for (int i = 1; i <= 4; i++) {
      leader.request(command(i)).flush();
    }
    leader.store().accept("n3", 5); // keeps the quorum; nothing arrives at n2
    leader.sentTo("n2");
    leader.now += 110 * MS;
    leader.wakeup();
    leader.accept("n2", 1);
    var again = new ArrayList<Long>();
    leader.sentTo("n2", Append.class).stream()
        .flatMap(letter -> letter.entries().stream())
        .forEach(sent -> again.add(sent.index()));
    assertThat(again).startsWith(2L).isSorted().contains(3L, 4L, 5L);
  }

  @Test
  void staleRejectionDoesNotRestartReplication() {
    var leader = established("").request(command(1)).flush().store().accept("n2", 2);
    leader.sentTo("n2");
    leader.hear("n2", 1, new AppendAnswer(false, 0, 1, 1, leader.now, Append.NEVER));
    leader.request(command(2)).flush();
    assertThat(leader.sentTo("n2", Append.class).getLast().previous()).isEqualTo(2);
  }

  // Clients

  @Test
  void commandBeyondTheUncommittedLimitIsRejected() {
    var leader = established("max-waiting-entries = 2");
    leader.request(command(1)).request(command(2)).request(command(3));
    assertThat(leader.answers).singleElement().isInstanceOf(Overloaded.class);
    assertThat(leader.protocol.server().log.lastIndex()).isEqualTo(3);
    leader.flush().store().accept("n2", 3).request(command(3));
    assertThat(leader.protocol.server().log.lastIndex()).isEqualTo(4);
  }

  @Test
  void commandBeyondTheUncommittedBytesIsRejected() {
    var leader = established("max-waiting-bytes = 200, max-command-bytes = 100");
    leader.request(new Propose(0, 1, new Bytes(new byte[100]), null));
    leader.request(new Propose(0, 2, new Bytes(new byte[100]), null));
    assertThat(leader.answers).singleElement().isInstanceOf(Overloaded.class);
    leader.request(new Propose(0, 3, new Bytes(new byte[101]), null));
    assertThat(leader.answers.getLast()).isInstanceOf(Refused.class);
    leader.flush().store().accept("n2", 2);
    leader.request(new Propose(0, 2, new Bytes(new byte[100]), null));
    assertThat(leader.protocol.server().log.lastIndex()).isEqualTo(3);
  }

  @Test
  void anOutcomeThatCannotBeKnownIsAnsweredAsUnknown() {
    var leader = established("").request(command(1)).flush();
    leader.hear("n3", 5, append(0, 0, 0));
    assertThat(leader.answers).singleElement().isInstanceOf(Unknown.class);
  }

  @Test
  void commandThatTimesOutIsUnknown() {
    var leader = established("").request(command(1)).flush();
    for (int i = 0; i < 25; i++) {
      leader.now += 50 * MS;
      leader.accept("n2", 1).wakeup();
    }
    assertThat(leader.role()).isEqualTo(Role.LEADER);
    assertThat(leader.answers).singleElement().isInstanceOf(Unknown.class);
  }

  @Test
  void retryGetsTheFirstReply() {
    var leader = established("").request(new OpenSession(1, null)).flush().store();
    leader.accept("n2", 2);
    long session = ((SessionOpened) leader.answers.removeFirst()).session();
    var command = new Propose(session, 1, Bytes.of("x"), null);
    leader.request(command).request(command).flush().store().accept("n2", 4);
    assertThat(leader.answers)
        .containsExactly(new Applied(1, 3, Bytes.of("1")), new Applied(1, 3, Bytes.of("1")));
    leader.request(command);
    assertThat(leader.answers.getLast()).isEqualTo(new Applied(1, 3, Bytes.of("1")));
    assertThat(leader.words.words()).containsExactly("x");
  }

  // Handing over

  @Test
  void transferWaitsForTheTargetAndRejectsCommands() {
    var leader = established("").accept("n2", 1).request(command(1)).flush().store();
    leader.request(new TransferLeadership(5, new NodeId("n2"), null));
    assertThat(leader.sentTo("n2", TimeoutNow.class)).isEmpty();
    leader.request(command(2));
    assertThat(leader.answers).containsExactly(new NotLeader(2, Optional.of(new NodeId("n2"))));
    leader.accept("n2", 2);
    assertThat(leader.sentTo("n2", TimeoutNow.class)).hasSize(1);
    leader.hear("n2", 2, new RequestVote(2, 1, true)).store();
    leader.hear("n2", 2, append(2, 1, 2));
    assertThat(leader.answers.getLast()).isEqualTo(new Transferred(5, new NodeId("n2")));
  }

  @Test
  void leaderRevokesItsLeaseBeforeATransfer() {
    var leader = established("").accept("n2", 1).accept("n3", 1);
    leader.request(new TransferLeadership(5, new NodeId("n2"), null));
    assertThat(leader.news.getLast()).isEqualTo(new ReplicatedLog.Leading(1, leader.now));
    assertThat(lease(leader)).isZero();
  }

  /** The order to stand may still be on its way: in a newer term it is void. */
  @Test
  void leaderRegainsItsLeaseInANewTermAfterAFailedTransfer() {
    var leader = established("").accept("n2", 1);
    leader.request(new TransferLeadership(5, new NodeId("n2"), null));
    for (int i = 0; i < 10 && leader.role() == Role.LEADER; i++) {
      leader.now += 50 * MS;
      leader.accept("n3", 1).wakeup();
    }
    assertThat(leader.answers).singleElement().isInstanceOf(Unknown.class);
    assertThat(leader.role()).isEqualTo(Role.CANDIDATE);
    assertThat(leader.term()).isEqualTo(2);
    leader.store();
    assertThat(leader.sentTo("n3", RequestVote.class)).contains(new RequestVote(1, 1, true));
    leader.hear("n3", 2, new Vote(true)).flush().store().accept("n3", 2);
    assertThat(leader.role()).isEqualTo(Role.LEADER);
    assertThat(lease(leader)).isPositive();
    leader.hear("n2", 1, new RequestVote(1, 1, true)).store();
    assertThat(leader.sentTo("n2", Vote.class)).as("in the old term").contains(new Vote(false));
    leader.answers.clear();
    leader.request(command(1)).flush().store().accept("n3", 3);
    assertThat(leader.answers).singleElement().isInstanceOf(Applied.class);
  }

  private static long lease(MemberFixture leader) {
    return leader.protocol.status(0, leader.now).lease().toNanos();
  }

  @Test
  void transferToAnUnresponsiveVoterIsRejected() {
    var leader = established("");
    leader.request(new TransferLeadership(5, new NodeId("n3"), null));
    leader.request(new TransferLeadership(6, new NodeId("n9"), null));
    assertThat(leader.answers)
        .extracting(answer -> ((Refused) answer).lasting())
        .as("one may answer again, the other is none")
        .containsExactly(false, true);
    assertThat(leader.sentTo("n3", TimeoutNow.class)).isEmpty();
  }

  /** Entries are acknowledged only once they are on disk, and the lease must not wait for that. */
  @Test
  void entriesDoNotTakeTheHeartbeatsPlace() {
    var leader = established("").request(command(1));
    leader.now += 100 * MS;
    var beat = leader.wakeup().sentTo("n2", Append.class);
    assertThat(beat).hasSize(2);
    assertThat(beat.getFirst().entries()).hasSize(1);
    assertThat(beat.getLast().entries()).isEmpty();
    assertThat(beat.getLast().previous()).isEqualTo(2);
  }

  // Stragglers

  /** A leader with this number of commands, which n2 acknowledges and n3 does not. */
  private static MemberFixture withStraggler(int commands) {
    var leader = established("snapshot-chunk-bytes = 10");
    for (int i = 1; i <= commands; i++) {
      leader.now += MS;
      leader.request(command(i)).flush().store().accept("n2", 1 + i);
      snapshotSaved(leader);
    }
    return leader;
  }

  private static void snapshotSaved(MemberFixture leader) {
    leader.store();
    leader.disk.image().snapshot().ifPresent(s -> leader.protocol.snapshotSaved(s.index()));
  }

  @Test
  void aStragglerHoldsUpNeitherTheMajorityNorTheCompaction() {
    var leader = withStraggler(40);
    assertThat(leader.commit()).isEqualTo(41);
    assertThat(leader.protocol.server().log.base()).isGreaterThan(30);
  }

  @Test
  void aStragglerIsSentTheSnapshotAlsoWhenTheLeaderTakesANewerOneMeanwhile() {
    var leader = withStraggler(20);
    leader.sentTo("n3");
    leader.hear("n3", 1, new AppendAnswer(false, 0, 1, 1, leader.now, 0));
    leader.now += 110 * MS;
    leader.accept("n2", 21).wakeup();
    var first = leader.sentTo("n3", Chunk.class).getFirst();
    assertThat(first.index()).isPositive();
    for (int i = 21; i <= 60; i++) {
      leader.request(command(i)).flush().store().accept("n2", 1 + i);
      snapshotSaved(leader);
    }
    assertThat(leader.protocol.server().snapshot().get().index()).isGreaterThan(first.index());
    long received = first.piece().length();
    var whole = new ArrayList<Chunk>(List.of(first));
    while (received < first.total()) {
      leader.hear("n3", 1, new ChunkAnswer(first.index(), received, leader.now));
      var next = leader.sentTo("n3", Chunk.class).getLast();
      assertThat(next.index()).isEqualTo(first.index());
      assertThat(next.offset()).isEqualTo(received);
      whole.add(next);
      received += next.piece().length();
    }
    assertThat(whole).hasSizeGreaterThan(1);
    leader.accept("n3", first.index());
    assertThat(leader.protocol.status(0, leader.now).followers())
        .filteredOn(f -> f.node().equals(new NodeId("n3")))
        .singleElement()
        .satisfies(f -> assertThat(f.match()).isEqualTo(first.index()));
  }

  @Test
  void lostChunkIsResent() {
    var leader = withStraggler(20);
    leader.hear("n3", 1, new AppendAnswer(false, 0, 1, 1, leader.now, 0));
    leader.now += 110 * MS;
    leader.accept("n2", 21).wakeup();
    var first = leader.sentTo("n3", Chunk.class).getFirst();
    leader.now += 110 * MS;
    leader.accept("n2", 21).wakeup();
    var again = leader.sentTo("n3", Chunk.class).getFirst();
    assertThat(again.piece()).isEqualTo(first.piece());
    assertThat(again.offset()).isEqualTo(first.offset());
  }

  // Figures

  private static AppendAnswer answer(long sentAt) {
    return new AppendAnswer(true, 1, 0, 0, sentAt, 0);
  }

  @Test
  void healthReportsSilentVotersAndTheSlowestNeededOne() {
    var leader = established("");
    leader.now += 150 * MS;
    leader.hear("n3", 1, answer(leader.now - 40 * MS));
    var status = leader.protocol.status(0, leader.now);
    assertThat(status.followers())
        .filteredOn(f -> f.node().equals(new NodeId("n3")))
        .singleElement()
        .satisfies(f -> assertThat(f.roundTrip()).contains(Duration.ofMillis(40)));
    leader.now += 150 * MS; // n2 has not answered for more than the shortest time-out
    status = leader.protocol.status(0, leader.now);
    var health = status.health().orElseThrow();
    assertThat(health.silent()).containsExactly(new NodeId("n2"));
    assertThat(health.margin()).isZero();
    assertThat(health.slowestNeeded()).contains(new NodeId("n3"));
    assertThat(health.latency()).contains(Duration.ofMillis(40));
  }

  @Test
  void roundTripTimeIsSmoothed() {
    var leader = established("");
    for (int i = 0; i < 20; i++) {
      leader.now += 10 * MS;
      leader.hear("n3", 1, answer(leader.now - 2 * MS));
    }
    leader.hear("n3", 1, answer(leader.now - 82 * MS));
    assertThat(leader.protocol.status(0, leader.now).followers().getLast().roundTrip())
        .contains(Duration.ofMillis(12));
  }

  @Test
  void followerThatCommittedBeyondTheLogIsProbedAtTheLastEntry() {
    var leader = new MemberFixture("").lead().request(command(7)).flush().store().accept("n3", 9);

    leader.wakeup();

    assertThat(leader.sentTo("n3", Append.class).getLast().previous()).isEqualTo(2);
  }
}
