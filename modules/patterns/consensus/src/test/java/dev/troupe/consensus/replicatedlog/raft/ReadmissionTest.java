package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.EntriesLost;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The steps by which a leader gives a voter with a new journal its vote back. */
class ReadmissionTest {

  private static final NodeId N3 = new NodeId("n3");
  private static final long NEW_JOURNAL = 33;

  private final MemberFixture leader = MemberFixture.established("");

  private void newJournalHas(long index) {
    var answer = new AppendAnswer(true, index, index, 0, leader.now, Append.NEVER);
    leader.hear("n3", NEW_JOURNAL, leader.term(), answer);
  }

  private boolean isReadmittedAfterHeartbeat() {
    leader.now += 60 * MemberFixture.MS;
    return leader.wakeup().store().protocol.server().members().isVoter(N3, NEW_JOURNAL);
  }

  /** Otherwise n2 could still win an election with the vote of the lost journal. */
  @Test
  void voteReturnsOnlyAfterTheOtherVotersHaveALaterEntry() {
    newJournalHas(1);
    assertThat(leader.warnings).singleElement().asString().contains("n3", "no vote");
    assertThat(isReadmittedAfterHeartbeat()).isFalse();
    newJournalHas(2);
    assertThat(isReadmittedAfterHeartbeat()).isFalse();
    leader.accept("n2", 2);
    assertThat(isReadmittedAfterHeartbeat()).isTrue();
  }

  @Test
  void voteReturnsOnlyAfterTheNewJournalHasCaughtUp() {
    newJournalHas(0);
    assertThat(isReadmittedAfterHeartbeat()).isFalse();
    leader.accept("n2", 2);
    assertThat(isReadmittedAfterHeartbeat()).isFalse();
    newJournalHas(2);
    assertThat(isReadmittedAfterHeartbeat()).isTrue();
  }

  /** The lost journal may have been in a later term, so this leader may be a deposed one. */
  @Test
  void newJournalNeitherCommitsNorRenewsTheLeaseBeforeItIsReadmitted() {
    leader.now += 160 * MemberFixture.MS;
    leader.request(MemberFixture.command(1)).flush().store();
    newJournalHas(2);
    assertThat(leader.commit()).isEqualTo(1);
    assertThat(leader.protocol.status(1, leader.now).lease()).isZero();
    leader.now += 60 * MemberFixture.MS;
    assertThat(leader.wakeup().role()).isEqualTo(ReplicatedLog.Role.FOLLOWER);
  }

  /** The leader alone prevents an election among the new voters, but not among the old ones. */
  @Test
  void newJournalCompletesAJointQuorumOnlyIfNeitherSetOfVotersCanElectWithoutTheEntry() {
    MemberFixture.change(leader.accept("n3", 1), List.of("n1", "n3"), List.of());
    leader.flush().store();
    newJournalHas(2);
    assertThat(leader.commit()).isEqualTo(1);
    leader.accept("n2", 2);
    assertThat(leader.commit()).isEqualTo(2);
  }

  @Test
  void leaderStaysWithoutALeaseWhileAllVotersRespondWithNewJournals() {
    for (int beat = 0; beat < 6; beat++) {
      newJournalHas(0);
      leader.hear("n2", 22, 1, new AppendAnswer(true, 0, 0, 0, leader.now, Append.NEVER));
      assertThat(isReadmittedAfterHeartbeat()).isFalse();
    }
    assertThat(leader.role()).isEqualTo(ReplicatedLog.Role.LEADER);
    assertThat(leader.protocol.status(1, leader.now).lease()).isZero();
  }

  @Test
  void followerStopsIfTheLeaderLacksACommittedEntry() {
    var follower = new MemberFixture("");
    follower.hear("n2", 1, MemberFixture.append(0, 0, 1, MemberFixture.entry(1, 1)));
    assertThatIllegalStateException()
        .isThrownBy(() -> follower.hear("n3", 2, MemberFixture.append(1, 2, 1)))
        .withMessageContainingAll("entry 1", "committed", "empty");
  }

  private void n2Rejects(long sentAt, long hint, int level) {
    var rejection = new AppendAnswer(false, 0, 1, hint, sentAt, Append.NEVER);
    leader.protocol.receive(
        new Letter("test", new NodeId("n2"), 1, rejection, 0, level), leader.now);
    leader.flush();
  }

  @Test
  void onlyARejectionOfALaterMessageProvesThatEntriesWereLost() {
    n2Rejects(leader.now - 1, 1, FeatureLevel.LEVEL_1);
    leader.now += 60 * MemberFixture.MS;
    n2Rejects(leader.now, 0, FeatureLevel.LEVEL_1);
    assertThat(leader.sentTo("n2", EntriesLost.class)).isEmpty();
    n2Rejects(leader.now, 1, FeatureLevel.LEVEL_1);
    assertThat(leader.sentTo("n2", EntriesLost.class)).containsExactly(new EntriesLost(0));
    assertThat(leader.warnings).singleElement().asString().contains("n2", "old copy");
  }

  @Test
  void olderBuildThatLostEntriesIsSentThemAgain() {
    leader.now += 60 * MemberFixture.MS;
    n2Rejects(leader.now, 1, FeatureLevel.INITIAL);
    n2Rejects(leader.now, 1, FeatureLevel.INITIAL);
    assertThat(leader.sentTo("n2"))
        .noneMatch(EntriesLost.class::isInstance)
        .anyMatch(message -> message instanceof Append append && append.previous() == 0);
  }

  @Test
  void followerThatLostEntriesGivesUpItsVoteOnceAndDurably() {
    var follower = new MemberFixture("");
    follower.hear("n2", 1, MemberFixture.append(0, 0, 0, MemberFixture.entry(1, 1)));
    follower.hear("n2", 1, new EntriesLost(0)).store();
    long identity = follower.protocol.server().identity();
    follower.hear("n2", 1, new EntriesLost(0)).store().restart();
    assertThat(follower.protocol.server().identity()).isEqualTo(identity);
    assertThat(follower.protocol.server().mayCampaign()).isFalse();
    assertThat(follower.protocol.status(1, follower.now).missing())
        .isEqualTo(List.of(Missing.otherJournal(follower.self)));
    assertThat(follower.warnings).first().asString().contains("has no vote");
  }
}
