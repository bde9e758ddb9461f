package dev.troupe.consensus.replicatedlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumRule;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Members;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.MembersChanged;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.Words;
import dev.troupe.core.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rules that all members must share come from the log, whatever their own settings are. */
class RulesTest {

  private static final String FIVE = "voters = [n1, n2, n3, n4, n5]";

  private static Rules rules(QuorumRule quorum, int sessions) {
    return new Rules(Optional.of((NamedRule) quorum), sessions, 8, new TreeMap<>());
  }

  private static MemberFixture leaderOfFive() {
    var leader = new MemberFixture(FIVE);
    leader.now = Math.max(leader.now, leader.protocol.wakeAt());
    leader.wakeup();
    for (String node : List.of("n2", "n3")) {
      leader.hear(node, 0, new Letter.PreVoteAnswer(1, true));
    }
    leader.store();
    for (String node : List.of("n2", "n3")) {
      leader.hear(node, 1, new Letter.Vote(true));
    }
    leader.flush().store();
    for (String node : List.of("n2", "n3", "n4", "n5")) {
      leader.accept(node, 1);
    }
    assertThat(leader.commit()).isEqualTo(1);
    return leader;
  }

  /** By a file alone, two would commit while the other three elect. */
  @Test
  void anotherQuorumNeedsTheOldOneAndTheNewUntilItIsAgreed() {
    var leader = leaderOfFive();
    leader.request(new ChangeRules(9, rules(QuorumRule.flexible(2), 8), null)).flush().store();
    leader.accept("n2", 2);
    assertThat(leader.commit()).as("two of five, by the new rule alone").isEqualTo(1);
    leader.accept("n3", 2);
    assertThat(leader.commit()).isEqualTo(2);
    leader.flush().store().accept("n2", 3);
    assertThat(leader.commit()).as("the new rule alone").isEqualTo(3);
    assertThat(leader.answers)
        .containsExactly(new MembersChanged(9, 3, leader.protocol.server().members()));
    var four = leader.protocol.server().electing();
    assertThat(four).isEqualTo(QuorumRule.flexible(2).electing(four.voters()));
  }

  @Test
  void aRuleByWhichTheVotersCannotVoteIsRefused() {
    var leader = leaderOfFive();
    var weighted = QuorumRule.weighted(new TreeMap<>());
    leader.request(new ChangeRules(9, rules(weighted, 8), null));
    assertThat(leader.answers)
        .singleElement()
        .satisfies(a -> assertThat(((Refused) a).why()).contains("n1 has no vote"))
        .satisfies(a -> assertThat(((Refused) a).lasting()).isTrue());
  }

  private static void limit(MemberFixture leader, long id, String name, long limit) {
    var rules =
        new Rules(
            Optional.of((NamedRule) QuorumRule.MAJORITY), 8, 8, new TreeMap<>(Map.of(name, limit)));
    leader.request(new ChangeRules(id, rules, null)).flush().store();
  }

  /** A member that used its own settings would apply commands that the others reject. */
  @Test
  void limitsThatAreNotNamedStay() {
    var leader = leaderOfFive();
    limit(leader, 9, "max-keys", 2);
    leader.accept("n2", 2).accept("n3", 2);
    limit(leader, 10, "max-value-bytes", 3);
    assertThat(leader.protocol.server().members().rules().orElseThrow().limits())
        .containsEntry("max-keys", 2L)
        .containsEntry("max-value-bytes", 3L);
  }

  @Test
  void invalidLimitIsRejected() {
    var leader = leaderOfFive();
    limit(leader, 9, "max-keys", -1);
    assertThat(leader.answers)
        .singleElement()
        .satisfies(a -> assertThat(((Refused) a).why()).contains("max-keys = -1: use 1 to"));
  }

  /** Two members with other numbers in their files forget the same session at the same entry. */
  @Test
  void sessionLimitComesFromTheLog() {
    var entries =
        List.of(
            new Entry(1, 1, new Entry.NewMembers(members(2))),
            new Entry(2, 1, new Entry.NewSession()),
            new Entry(3, 1, new Entry.NewSession()),
            new Entry(4, 1, new Entry.NewSession()),
            new Entry(5, 1, new Entry.NewMembers(members(1))));
    var one = new Machine(new Words(), new ReplicatedLogSettings.Clients(1, 8));
    var other = new Machine(new Words(), new ReplicatedLogSettings.Clients(100, 8));
    for (Entry entry : entries) {
      one.apply(entry);
      other.apply(entry);
      assertThat(one.image().get()).isEqualTo(other.image().get());
    }
    assertThat(one.peek(first(3))).isEqualTo(new Sessions.Expired());
    assertThat(one.peek(first(4))).isEqualTo(new Sessions.Unseen());

    var restored = new Machine(new Words(), new ReplicatedLogSettings.Clients(100, 8));
    restored.restore(new Snapshot(5, 1, members(1), one.image().get()));
    restored.apply(new Entry(6, 1, new Entry.NewSession()));
    assertThat(restored.peek(first(4))).isEqualTo(new Sessions.Expired());
  }

  private static Entry.Command first(long session) {
    return new Entry.Command(session, 1, Bytes.NONE);
  }

  private static Members members(int sessions) {
    var founders = Settings.small("").founders();
    return founders.ruledBy(rules(QuorumRule.MAJORITY, sessions));
  }

  @Test
  void settingThatDiffersFromTheLogIsIgnoredWithAWarning() {
    var written = Settings.small(FIVE).founders().ruledBy(rules(QuorumRule.flexible(2), 77));
    var stored =
        MemberFixture.image(
            1,
            Optional.empty(),
            Optional.empty(),
            List.of(new Entry(1, 1, new Entry.NewMembers(written))));
    var member = new MemberFixture("n1", "", stored);
    assertThat(member.protocol.server().committing())
        .isEqualTo(QuorumRule.flexible(2).of(member.protocol.server().committing().voters()));
    assertThat(member.protocol.server().bootstrap().ignoredSettings())
        .hasSize(3)
        .anySatisfy(it -> assertThat(it).contains("PUT /groups/test/members/NODE"))
        .anySatisfy(it -> assertThat(it).contains("PUT /groups/test/rules"))
        .anySatisfy(it -> assertThat(it).contains("max-sessions", "77"));
    assertThat(new MemberFixture("").protocol.server().bootstrap().ignoredSettings()).isEmpty();
  }
}
