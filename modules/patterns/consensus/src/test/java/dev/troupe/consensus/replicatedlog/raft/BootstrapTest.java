package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.Letter.AskFounder;
import dev.troupe.consensus.replicatedlog.Letter.Founder;
import dev.troupe.consensus.replicatedlog.Letter.PreVoteAnswer;
import dev.troupe.consensus.replicatedlog.Letter.RequestVote;
import dev.troupe.consensus.replicatedlog.Letter.Vote;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Role;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A blank member joins no group until all initial voters have responded. */
class BootstrapTest {

  private static final long OWN = 11;

  private final MemberFixture member =
      new MemberFixture(
          "n1",
          "",
          new StoredLog.Image(
              0,
              Optional.empty(),
              Optional.empty(),
              List.of(),
              OWN,
              Optional.empty(),
              Optional.empty()));

  private final Members founders = member.settings.founders().ruledBy(Rules.of(member.settings));

  private MemberFixture answer(String from, long identity) {
    return member.hear(from, identity, 0, new Founder(OWN, true, founders));
  }

  private List<Missing> missing() {
    return member.protocol.status(0, member.now).missing();
  }

  @Test
  void blankMemberWaitsForAllInitialVoters() {
    member.wakeup();
    assertThat(member.sentTo("n2")).containsExactly(new AskFounder(founders));
    answer("n2", 22).at(5_000).wakeup();
    assertThat(member.role()).isEqualTo(Role.FOLLOWER);
    assertThat(member.sentTo("n2")).as("it has answered").isEmpty();
    assertThat(member.sentTo("n3")).as("asked again").hasSize(2);
    assertThat(missing()).singleElement().extracting(Missing::node).isEqualTo(new NodeId("n3"));
    member.hear("n2", 22, 1, new RequestVote(0, 0, false)).store();
    assertThat(member.sentTo("n2")).containsExactly(new Vote(false));

    answer("n3", 33).hear("n2", 22, 2, new RequestVote(0, 0, false)).store();
    assertThat(member.sentTo("n2")).containsExactly(new Vote(true));
    assertThat(missing()).isEmpty();
    assertThat(member.at(9_000).wakeup().role()).isEqualTo(Role.PRE_CANDIDATE);
  }

  /** A candidate with a log counts the vote by its own configuration, so granting it is safe. */
  @Test
  void blankMemberVotesForACandidateWithALog() {
    member.at(5_000).hear("n2", 22, 4, new RequestVote(7, 3, false)).store();
    assertThat(member.sentTo("n2", Vote.class)).containsExactly(new Vote(true));
  }

  @Test
  void statusSaysWhyAnInitialVoterIsMissing() {
    member.wakeup();
    member.hear("n2", 22, 0, new Founder(OWN, false, Members.of(List.of(new NodeId("n2")))));
    member.hear("n3", 33, 0, new Founder(OWN, true, Members.of(List.of(new NodeId("n3")))));
    assertThat(missing())
        .satisfiesExactly(
            n2 -> assertThat(n2.why()).contains("has a log, of voters [n2]", "waits to be added"),
            n3 -> assertThat(n3.why()).contains("another group, of voters [n3]"));
  }

  /** An older build compares the rules for equality, and does not know the newer limits. */
  @Test
  void olderBuildThatLacksALimitCanBootstrapWithThisOne() {
    var limits = new TreeMap<>(Map.of("max-entries", 5L, "max-bytes", 9L));
    var newer = new MemberFixture("n1", member.settings.withLimits(limits), member.disk.image());
    limits.remove("max-bytes");
    var older = founders.ruledBy(Rules.of(member.settings.withLimits(limits)));
    newer.hear("n2", 22, 0, new AskFounder(older));
    assertThat(newer.sentTo("n2")).containsExactly(new Founder(22, true, older));

    newer.hear("n2", 22, 0, new Founder(OWN, true, older));
    limits.put("max-entries", 6L);
    var other = founders.ruledBy(Rules.of(member.settings.withLimits(limits)));
    newer.hear("n3", 33, 0, new Founder(OWN, true, other));
    assertThat(newer.protocol.status(0, newer.now).missing())
        .extracting(Missing::node)
        .containsExactly(new NodeId("n3"));
  }

  @Test
  void responseToAnEarlierJournalIsIgnored() {
    member.wakeup();
    member.hear("n2", 22, 0, new Founder(12, true, founders));
    assertThat(missing()).hasSize(2);
  }

  /** The journal that voted is gone, and its successor may vote once more in the same term. */
  @Test
  void theVoteOfAJournalThatWasReplacedMeanwhileIsVoid() {
    member.wakeup();
    answer("n2", 22);
    answer("n3", 33).at(5_000).wakeup();
    member.hear("n2", 22, 0, new PreVoteAnswer(1, true)).store();
    assertThat(member.role()).isEqualTo(Role.CANDIDATE);
    member.hear("n2", 23, 0, new AskFounder(founders)).hear("n2", 22, 1, new Vote(true));
    assertThat(member.role()).isEqualTo(Role.FOLLOWER);
    assertThat(missing()).singleElement().extracting(Missing::node).isEqualTo(new NodeId("n2"));
  }
}
