package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.PreVote;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.StoredLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A member with a leader timeout does not help an impatient one to start an election. */
class LeaderTimeoutTest {

  private static boolean grantsPreVoteAfter(MemberFixture member, long millis) {
    var log = member.protocol.server().log;
    member.now += millis * MS;
    member.hear("n3", 1, new PreVote(2, log.lastIndex(), log.lastTerm()));
    return member.sentTo("n3", PreVoteAnswer.class).getLast().granted();
  }

  private static MemberFixture member() {
    var member = new MemberFixture("").at(2000);
    member.protocol.server().allowLeader(Duration.ofSeconds(1));
    return member;
  }

  @Test
  void preCandidateOfANewGroupYieldsOnlyToALowerName() {
    var member = new MemberFixture("n2", "", StoredLog.BLANK);
    member.protocol.server().allowLeader(Duration.ofSeconds(1));
    member.at(2000).wakeup();
    assertThat(member.hear("n3", 0, new PreVote(1, 0, 0)).role()).isEqualTo(Role.PRE_CANDIDATE);
    assertThat(member.hear("n1", 0, new PreVote(1, 0, 0)).role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void voterOfANewGroupWaitsForItsCandidate() {
    var voter = member().hear("n2", 1, new RequestVote(0, 0, false)).store();
    assertThat(grantsPreVoteAfter(voter, 2000)).isFalse();
    assertThat(grantsPreVoteAfter(voter, 500)).isTrue();
  }

  @Test
  void followerWaitsOnlyForTheLeaderTimeoutOnceItHasAnEntry() {
    var voter = member().hear("n2", 1, new RequestVote(0, 0, false)).store();
    voter.hear("n2", 1, MemberFixture.append(0, 0, 0, MemberFixture.entry(1, 1)));
    assertThat(grantsPreVoteAfter(voter, 1100)).isFalse();
    assertThat(grantsPreVoteAfter(voter, 200)).isTrue();
  }

  @Test
  void leaderGrantsNoPreVoteUntilItStepsDown() {
    var leader = member().lead().accept("n2", 1);
    assertThat(grantsPreVoteAfter(leader, 3000)).isFalse();
    assertThat(grantsPreVoteAfter(leader, 500)).isTrue();
  }
}
