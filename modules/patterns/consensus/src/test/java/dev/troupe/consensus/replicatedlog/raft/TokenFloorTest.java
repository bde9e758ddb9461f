package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.append;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.command;
import static dev.troupe.consensus.replicatedlog.raft.MemberFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.Letter.Message;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.FoundAnew;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which leaders lift the tokens by the clock. */
class TokenFloorTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final long FLOOR = TokenBase.at(0).floorAt(TokenFloor.at(NOW));

  /** A member that has started from a disk with one entry, of term 1. */
  private static MemberFixture started(int featureLevel, Instant clock) {
    var settings = Settings.small("snapshot-every-entries = 10");
    var members = settings.founders().ruledBy(Rules.of(settings)).raisedTo(featureLevel, settings);
    var first = new Entry(1, 1, new Entry.NewMembers(members));
    var stored = MemberFixture.image(1, Optional.empty(), Optional.empty(), List.of(first));
    return withClock(new MemberFixture("n1", settings, stored), clock);
  }

  private static MemberFixture withClock(MemberFixture member, Instant clock) {
    member.protocol.server().tokenFloor.follow(() -> clock);
    return member;
  }

  private static long commitAll(MemberFixture leader) {
    Server server = leader.flush().store().protocol.server();
    leader.accept("n2", server.log.lastIndex());
    return server.machine.leader().value();
  }

  @Test
  void leaderThatHasSeenNoOtherLiftsTheTokens() {
    assertThat(commitAll(started(FeatureLevel.LEVEL_4, NOW).lead())).isEqualTo(FLOOR);
  }

  @Test
  void successorOfARunningLeaderDoesNot() {
    var member = started(FeatureLevel.LEVEL_4, NOW).hear("n2", 2, append(1, 1, 2, entry(2, 2)));
    assertThat(commitAll(member.store().lead())).isEqualTo(member.term());
  }

  @Test
  void successorOfALeaderThatCommittedNothingOfItsOwnDoes() {
    var member = started(FeatureLevel.LEVEL_4, NOW).hear("n2", 2, append(1, 1, 1));
    assertThat(commitAll(member.store().lead())).isEqualTo(FLOOR);
  }

  @Test
  void forcedNewClusterStaysAboveLostVotersThatReturnAndBelowARestore() {
    var member = started(FeatureLevel.LEVEL_4, NOW).hear("n2", 2, append(1, 1, 2, entry(2, 2)));
    member.store().now = member.protocol.wakeAt();
    member.wakeup().request(new FoundAnew(1, List.of(new NodeId("n2"), new NodeId("n3")), null));
    var returned = started(FeatureLevel.LEVEL_4, NOW.plus(Duration.ofDays(3650))).lead();
    assertThat(commitAll(member.store()))
        .isGreaterThan(commitAll(returned))
        .isLessThan(TokenFloor.at(NOW));
  }

  @Test
  void groupThatTheFormerReleaseCanRejoinKeepsItsTokens() {
    var member = answers(started(FeatureLevel.LEVEL_3, NOW), "n2", FeatureLevel.LEVEL_3);
    assertThat(commitAll(member.lead())).isEqualTo(2);
    assertThat(member.warnings).isEmpty();
  }

  private static MemberFixture hear(MemberFixture member, String from, int level, Message message) {
    member.protocol.receive(
        new Letter("test", new NodeId(from), member.term(), message, 0, level), member.now);
    return member.flush().store();
  }

  private static MemberFixture answers(MemberFixture member, String from, int level) {
    return hear(member, from, level, new Letter.Limits(new TreeMap<>()));
  }

  private static void electWithUpgradedVoter(MemberFixture member) {
    hear(member, "n2", FeatureLevel.LEVEL_4, new PreVoteAnswer(member.term() + 1, true));
    hear(member, "n2", FeatureLevel.LEVEL_4, new Vote(true));
  }

  @Test
  void leaderOfUpgradedMembersRaisesTheLevelAndLiftsAtOnce() {
    var member = started(FeatureLevel.LEVEL_3, NOW);
    List.of("n2", "n3").forEach(it -> answers(member, it, FeatureLevel.LEVEL_4));
    electWithUpgradedVoter(member.at(60_000).wakeup());
    assertThat(commitAll(member)).isEqualTo(FLOOR);
    assertThat(member.warnings).isEmpty();
  }

  @Test
  void quorumWaitsForTheLastMemberAndLiftsWhenItReturns() {
    var member = started(FeatureLevel.LEVEL_3, NOW).at(60_000).wakeup();
    assertThat(member.sentTo("n3", Letter.AskLimits.class)).hasSize(1);
    answers(member.at(600_000), "n2", FeatureLevel.LEVEL_4).wakeup();
    assertThat(member.at(625_000).wakeup().role()).isEqualTo(ReplicatedLog.Role.FOLLOWER);
    assertThat(member.protocol.server().missing()).singleElement().asString().contains("n3");

    electWithUpgradedVoter(member.at(630_000).wakeup());
    assertThat(commitAll(member)).isEqualTo(2);
    assertThat(member.warnings).singleElement().asString().contains("[n3] did not answer");

    var accepted = new AppendAnswer(true, 2, 2, 0, member.now, Append.NEVER);
    List.of("n2", "n3").forEach(it -> hear(member, it, FeatureLevel.LEVEL_4, accepted));
    assertThat(commitAll(member.wakeup())).isEqualTo(FLOOR);
  }

  @Test
  void successorLiftsIfItsLeaderCommittedOnlyTheLevel() {
    var member = started(FeatureLevel.LEVEL_3, NOW).at(60_000);
    Server server = member.protocol.server();
    var raised = server.members().raisedTo(FeatureLevel.LEVEL_4, server.settings);
    member.hear("n2", 2, new RequestVote(1, 1, false)).store();
    member.hear("n2", 2, append(1, 1, 2, new Entry(2, 2, new Entry.NewMembers(raised))));
    assertThat(commitAll(member.store().lead())).isEqualTo(FLOOR);
  }

  @Test
  void clockThatWouldMakeTokensInexactIsIgnored() {
    var member = started(FeatureLevel.LEVEL_4, Instant.parse("2300-01-01T00:00:00Z"));
    assertThat(commitAll(member.lead())).isEqualTo(2);
  }

  @Test
  void oneClockThatIsAheadLiftsNothingFurther() {
    Instant wrong = NOW.plus(Duration.ofDays(365));
    assertThat(commitAll(elected(NOW, wrong))).as("the voter's").isEqualTo(FLOOR);
    assertThat(commitAll(elected(wrong, NOW))).as("the candidate's").isEqualTo(FLOOR);
  }

  private static MemberFixture elected(Instant ofCandidate, Instant ofVoter) {
    var voter = started(FeatureLevel.LEVEL_4, ofVoter).at(60_000);
    voter.hear("n3", 2, new RequestVote(1, 1, false)).store();
    var candidate = started(FeatureLevel.LEVEL_4, ofCandidate).at(60_000).wakeup();
    candidate.hear("n2", 1, new PreVoteAnswer(2, true)).store();
    return candidate.hear("n2", 2, voter.sentTo("n3", Vote.class).getFirst());
  }

  @Test
  void tokenRisesFromASnapshotIfTheClockGoesBack() {
    var member = started(FeatureLevel.LEVEL_4, NOW).lead();
    for (int id = 1; id <= 10; id++) {
      commitAll(member.request(command(id)));
    }
    assertThat(member.store().disk.image().snapshot()).isPresent();

    withClock(member.restart(), Instant.EPOCH);
    assertThat(commitAll(member.lead())).isEqualTo(FLOOR + 1);
  }
}
