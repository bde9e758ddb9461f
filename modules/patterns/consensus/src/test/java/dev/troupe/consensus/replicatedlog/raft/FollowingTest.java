package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.MS;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.append;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.ReadPolicy;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Value;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a follower appends, acknowledges and truncates entries, and serves reads. */
class FollowingTest {

  private static MemberFixture withLog(Entry... entries) {
    long term = entries[entries.length - 1].term();
    var stored = MemberFixture.image(term, Optional.empty(), Optional.empty(), List.of(entries));
    return new MemberFixture("n1", "", stored);
  }

  private static AppendAnswer answer(MemberFixture follower) {
    return follower.sentTo("n2", AppendAnswer.class).getLast();
  }

  @Test
  void anAcknowledgementWaitsForTheDisk() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0, entry(1, 1)));
    assertThat(follower.sentTo("n2")).isEmpty();
    assertThat(answer(follower.store()).match()).isEqualTo(1);
  }

  @Test
  void aHeartbeatDoesNotAcknowledgeWhatIsOnlyInMemory() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0, entry(1, 1)));
    follower.hear("n2", 1, append(1, 1, 0));
    assertThat(answer(follower).match()).isZero();
  }

  /** Later entries may be from another leader. */
  @Test
  void followerAcknowledgesOnlyTheVerifiedPrefix() {
    var follower = withLog(entry(1, 1), entry(2, 1), entry(3, 1));
    follower.hear("n2", 2, append(0, 0, 0, entry(1, 1))).store();
    assertThat(answer(follower).match()).isEqualTo(1);
    follower.hear("n2", 2, append(1, 1, 0));
    assertThat(answer(follower).match()).isEqualTo(1);
  }

  @Test
  void followerCommitsOnlyTheVerifiedPrefix() {
    var follower = withLog(entry(1, 1), entry(2, 1), entry(3, 1));
    follower.hear("n2", 2, append(0, 0, 3, entry(1, 1))).store();
    assertThat(follower.commit()).isEqualTo(1);
  }

  @Test
  void lateMessageDoesNotTruncateAcknowledgedEntries() {
    var follower = new MemberFixture("");
    follower.hear("n2", 1, append(0, 0, 0, entry(1, 1), entry(2, 1), entry(3, 1))).store();
    follower.hear("n2", 1, append(0, 0, 0, entry(1, 1))).store();
    assertThat(follower.protocol.server().log.lastIndex()).isEqualTo(3);
    assertThat(follower.restart().protocol.server().log.lastIndex()).isEqualTo(3);
  }

  @Test
  void conflictingEntriesAreTruncatedInMemoryAndOnDisk() {
    var follower = withLog(entry(1, 1), entry(2, 1), entry(3, 1));
    follower.hear("n2", 2, append(1, 1, 0, entry(2, 2))).store();
    assertThat(follower.protocol.server().log.lastIndex()).isEqualTo(2);
    assertThat(follower.protocol.server().log.term(2)).isEqualTo(2);
    assertThat(follower.restart().protocol.server().log.term(2)).isEqualTo(2);
  }

  @Test
  void replacedWriteInFlightIsNotAcknowledged() {
    var follower = new MemberFixture("");
    follower.hear("n2", 1, append(0, 0, 0, entry(1, 1), entry(2, 1)));
    follower.hear("n3", 2, append(0, 0, 0, entry(1, 2)));
    assertThat(follower.protocol.server().disk.lastIndex()).isZero();
    follower.store();
    assertThat(follower.protocol.server().disk.lastIndex()).isEqualTo(1);
  }

  @Test
  void gapIsRejectedWithAHint() {
    var follower = withLog(entry(1, 1), entry(2, 2), entry(3, 2), entry(4, 2));
    follower.hear("n2", 5, append(9, 4, 0, entry(10, 5)));
    assertThat(answer(follower)).extracting(AppendAnswer::accepted).isEqualTo(false);
    follower.store().hear("n2", 5, append(9, 4, 0));
    assertThat(answer(follower).hint()).as("past its end").isEqualTo(5);
    follower.hear("n2", 5, append(4, 4, 0));
    assertThat(answer(follower).hint()).as("all of term 2 at once").isEqualTo(2);
  }

  @Test
  void committedEntryIsNeverReplaced() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 1, entry(1, 1))).store();
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.hear("n3", 2, append(0, 0, 0, entry(1, 2))))
        .withMessageContaining("committed");
  }

  @Test
  void staleLeaderIsRejectedWithTheNewerTerm() {
    var follower = new MemberFixture("").hear("n2", 5, append(0, 0, 0)).store();
    follower.hear("n3", 4, append(0, 0, 0, entry(1, 4))).store();
    assertThat(follower.sentTo("n3", AppendAnswer.class).getLast().accepted()).isFalse();
    assertThat(follower.protocol.server().log.lastIndex()).isZero();
  }

  @Test
  void twoLeadersInOneTermAreReportedNeverBothFollowed() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0, entry(1, 1))).store();
    follower.hear("n3", 1, append(0, 0, 0, new Entry(1, 1, new Entry.Blank())));
    assertThat(follower.reports).contains("two-leaders-in-one-term");
    assertThat(follower.protocol.server().log.get(1)).isEqualTo(entry(1, 1));
    follower.hear("n3", 1, append(1, 1, 0, entry(2, 1)));
    assertThat(follower.protocol.server().log.lastIndex()).isEqualTo(1);
  }

  @Test
  void aFollowerNamesTheLeaderAndTakesNoCommand() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0));
    follower.request(new Propose(0, 3, Bytes.of("x"), null));
    assertThat(follower.answers).containsExactly(new NotLeader(3, Optional.of(new NodeId("n2"))));
  }

  // Reads

  private static Read read(ReadPolicy policy) {
    return new Read(4, policy, Bytes.NONE, null);
  }

  @Test
  void followerReadWaitsForItsReadIndex() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0));
    follower.request(read(ReadPolicy.LINEARIZABLE));
    var ask = follower.sentTo("n2", AskReadIndex.class).getFirst();
    follower.hear("n2", 1, new ReadIndex(ask.id(), 1));
    assertThat(follower.answers).isEmpty();
    follower.hear("n2", 1, append(0, 0, 1, entry(1, 1)));
    assertThat(follower.answers).containsExactly(new Value(4, 1, Bytes.of("1")));
  }

  @Test
  void readIndexCommitsOnlyTheVerifiedPrefix() {
    var follower = withLog(entry(1, 1), entry(2, 1), entry(3, 1));
    follower.hear("n2", 2, append(1, 1, 0, entry(2, 1))).store();
    follower.request(read(ReadPolicy.LEASE));
    var ask = follower.sentTo("n2", AskReadIndex.class).getFirst();
    follower.hear("n2", 2, new ReadIndex(ask.id(), 3));
    assertThat(follower.commit()).isEqualTo(2);
    assertThat(follower.answers).isEmpty();
  }

  @Test
  void readIndexForAnEarlierIncarnationIsIgnored() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0)).store();
    follower.request(read(ReadPolicy.LINEARIZABLE));
    long former = follower.sentTo("n2", AskReadIndex.class).getFirst().id();
    follower.hear("n2", 1, new ReadIndex(former + 1, 0));
    assertThat(follower.answers).isEmpty();
  }

  @Test
  void boundedReadMeasuresStalenessFromTheLeadersEcho() {
    var follower = new MemberFixture("max-clock-drift = 0").hear("n2", 1, append(0, 0, 0));
    var bounded = ReadPolicy.bounded(Duration.ofMillis(100));
    follower.request(read(bounded));
    assertThat(follower.answers.removeFirst()).as("no echo yet").isInstanceOf(Refused.class);
    long stamp = answer(follower).answeredAt();
    follower.now += 50 * MS;
    follower.hear("n2", 1, new Append(0, 0, List.of(), 0, 2, stamp));
    follower.now += 50 * MS;
    assertThat(follower.request(read(bounded)).answers.removeFirst()).isInstanceOf(Value.class);
    follower.now += 1;
    assertThat(follower.request(read(bounded)).answers.removeFirst()).isInstanceOf(Refused.class);
  }

  /** The writers' clocks may be faster than this member's, so its 80 ms may be their 100 ms. */
  @Test
  void stalenessBoundAllowsForClockDrift() {
    var follower = new MemberFixture("max-clock-drift = 0.2").hear("n2", 1, append(0, 0, 0));
    long stamp = answer(follower).answeredAt();
    follower.hear("n2", 1, new Append(0, 0, List.of(), 0, 2, stamp));
    var bounded = ReadPolicy.bounded(Duration.ofMillis(100));
    follower.now += 80 * MS;
    assertThat(follower.request(read(bounded)).answers.removeFirst()).isInstanceOf(Value.class);
    follower.now += 1;
    assertThat(follower.request(read(bounded)).answers.removeFirst()).isInstanceOf(Refused.class);
  }

  @Test
  void echoIsIgnoredUntilItsCommitIndexIsApplied() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0));
    long stamp = answer(follower).answeredAt();
    follower.hear("n2", 1, new Append(0, 0, List.of(), 5, 2, stamp));
    follower.request(read(ReadPolicy.bounded(Duration.ofSeconds(9))));
    assertThat(follower.answers.removeFirst()).isInstanceOf(Refused.class);
  }

  @Test
  void echoFromAnEarlierIncarnationIsIgnored() {
    var follower = new MemberFixture("").hear("n2", 1, append(0, 0, 0));
    long stamp = answer(follower).answeredAt();
    for (long other : new long[] {stamp + MS, stamp - 2_000 * MS, 0, 1_000 * MS, Long.MAX_VALUE}) {
      follower.hear("n2", 1, new Append(0, 0, List.of(), 0, 2, other));
      follower.request(read(ReadPolicy.bounded(Duration.ofSeconds(9))));
      assertThat(follower.answers.removeFirst()).isInstanceOf(Refused.class);
    }
  }

  // Snapshots

  private static Chunk chunk(Snapshot snapshot, int from, int to) {
    byte[] image = snapshot.image().array();
    return new Chunk(
        snapshot.index(),
        snapshot.term(),
        snapshot.members(),
        image.length,
        from,
        new Bytes(Arrays.copyOfRange(image, from, to)),
        1);
  }

  /** Another member's snapshot after ten commands. */
  private static Snapshot snapshot() {
    return snapshot(10);
  }

  private static Snapshot snapshot(int commands) {
    var other = new MemberFixture("");
    for (int i = 1; i <= commands; i++) {
      other.hear("n2", 1, append(i - 1, i == 1 ? 0 : 1, i, entry(i, 1)));
    }
    var server = other.protocol.server();
    return new Snapshot(commands, 1, server.members(), server.machine.image().get());
  }

  @Test
  void aSnapshotIsInstalledWhenItIsWholeAndAcknowledgedWhenItIsOnDisk() {
    var snapshot = snapshot();
    int size = snapshot.image().length();
    var follower = new MemberFixture("").hear("n2", 1, chunk(snapshot, 0, 20));
    assertThat(follower.commit()).isZero();
    follower.hear("n2", 1, chunk(snapshot, 30, size));
    assertThat(follower.commit()).as("a piece is missing").isZero();
    follower.hear("n2", 1, chunk(snapshot, 20, size));
    assertThat(follower.commit()).isEqualTo(10);
    assertThat(follower.words.words()).hasSize(10);
    assertThat(follower.sentTo("n2", AppendAnswer.class)).isEmpty();
    assertThat(answer(follower.store()).match()).isEqualTo(10);
    assertThat(follower.restart().words.words()).hasSize(10);
  }

  /** Until then the disk has another log, of which only the committed prefix is known to match. */
  @Test
  void entriesReplacedByASnapshotDoNotAcknowledgeIt() {
    var snapshot = new Snapshot(10, 2, snapshot().members(), snapshot().image());
    var follower =
        new MemberFixture("").hear("n3", 1, append(0, 0, 1, entry(1, 1), entry(2, 1))).store();
    follower.hear("n2", 2, chunk(snapshot, 0, snapshot.image().length()));
    follower.hear("n2", 2, append(2, 2, 10));
    assertThat(answer(follower).match()).isEqualTo(1);
    follower.store().sentTo("n2");
    follower.hear("n2", 2, append(2, 2, 10));
    assertThat(answer(follower).match()).isEqualTo(10);
  }

  @Test
  void chunksOfTwoSnapshotsAreNotMixed() {
    var newer = snapshot(11);
    int size = newer.image().length();
    var follower = new MemberFixture("").hear("n2", 1, chunk(snapshot(), 0, 20));
    follower.hear("n2", 1, chunk(newer, 20, size));
    assertThat(follower.commit()).isZero();
    follower.hear("n2", 1, chunk(newer, 0, 20)).hear("n2", 1, chunk(newer, 20, size));
    assertThat(follower.commit()).isEqualTo(11);
  }

  @Test
  void chunksFromTwoLeadersAreNotMixed() {
    var snapshot = snapshot();
    int size = snapshot.image().length();
    var follower = new MemberFixture("").hear("n2", 1, chunk(snapshot, 0, 20));
    follower.hear("n3", 2, chunk(snapshot, 20, size));
    assertThat(follower.commit()).isZero();
    follower.hear("n3", 2, chunk(snapshot, 0, 20)).hear("n3", 2, chunk(snapshot, 20, size));
    assertThat(follower.commit()).isEqualTo(10);
  }

  @Test
  void anOldSnapshotChangesNothing() {
    var snapshot = snapshot();
    var follower = new MemberFixture("");
    for (int i = 1; i <= 11; i++) {
      follower.hear("n2", 1, append(i - 1, i == 1 ? 0 : 1, i, entry(i, 1)));
    }
    follower.store().hear("n2", 1, chunk(snapshot, 0, snapshot.image().length()));
    assertThat(follower.commit()).isEqualTo(11);
    assertThat(answer(follower).match()).isEqualTo(11);
  }

  @Test
  void entryThatConflictsWithTheSnapshotStopsTheFollower() {
    var snapshot = snapshot();
    var follower = new MemberFixture("");
    follower.hear("n2", 1, chunk(snapshot, 0, snapshot.image().length())).store();
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.hear("n3", 2, append(4, 1, 0, entry(5, 2))))
        .withMessageContaining("committed");
  }

  @Test
  void heartbeatThatConflictsWithTheSnapshotStopsTheFollower() {
    var snapshot = snapshot();
    var follower = new MemberFixture("");
    follower.hear("n2", 1, chunk(snapshot, 0, snapshot.image().length())).store();

    follower.hear("n3", 2, append(2, 1, 0));

    assertThatIllegalStateException()
        .isThrownBy(() -> follower.hear("n3", 2, append(3, 2, 0)))
        .withMessageContaining("The group has lost committed entries");
  }
}
