package dev.troupe.consensus.replicatedlog.raft;

import static dev.troupe.consensus.replicatedlog.FeatureLevel.INITIAL;
import static dev.troupe.consensus.replicatedlog.FeatureLevel.LEVEL_1;
import static dev.troupe.consensus.replicatedlog.FeatureLevel.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.GroupProbe;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AppendAnswer;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.ChangeRules;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.Replicator;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.consensus.replicatedlog.Settings;
import dev.troupe.consensus.replicatedlog.Words;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FeatureLevelTest {

  /** The node acknowledges the whole log and reports this level. */
  private static void report(MemberFixture leader, String node, int level) {
    long last = leader.protocol.server().log.lastIndex();
    var answer = new AppendAnswer(true, last, last, 0, leader.now, Append.NEVER);
    leader.protocol.receive(
        new Letter("test", new NodeId(node), leader.term(), answer, 0, level), leader.now);
    leader.flush().store();
  }

  private static int levelAfterHeartbeat(MemberFixture leader) {
    leader.now += 60 * MemberFixture.MS;
    return leader.wakeup().store().protocol.server().members().featureLevel();
  }

  private static MemberFixture raised() {
    var leader = MemberFixture.established("");
    report(leader, "n2", LEVEL_1);
    report(leader, "n3", LEVEL_1);
    assertThat(levelAfterHeartbeat(leader)).isEqualTo(LEVEL_1);
    report(leader, "n2", LEVEL_1);
    return leader;
  }

  @Test
  void levelStaysWhileOneMemberReportsNone() {
    var leader = MemberFixture.established("");
    report(leader, "n2", LEVEL_1);
    report(leader, "n3", INITIAL);
    assertThat(levelAfterHeartbeat(leader)).isEqualTo(INITIAL);
    report(leader, "n3", LEVEL_1);
    assertThat(levelAfterHeartbeat(leader)).isEqualTo(LEVEL_1);
  }

  @Test
  void staleReportDoesNotCount() {
    var leader = MemberFixture.established("");
    report(leader, "n3", LEVEL_1);
    for (int beat = 0; beat < 4; beat++) {
      report(leader, "n2", INITIAL);
      levelAfterHeartbeat(leader);
    }
    report(leader, "n2", LEVEL_1);
    assertThat(levelAfterHeartbeat(leader)).isEqualTo(INITIAL);
  }

  @Test
  void changeOfRulesKeepsTheLevel() {
    var leader = raised();
    var rules = Rules.of(leader.settings);
    leader.request(new ChangeRules(9, new Rules(rules.quorum(), 3, 3, rules.limits()), null));
    assertThat(leader.protocol.server().members().rules())
        .contains(new Rules(rules.quorum(), 3, 3, rules.limits(), LEVEL_1));
  }

  @Test
  void outdatedLearnerIsReportedAndNotPromoted() {
    var leader = raised();
    MemberFixture.change(leader, List.of("n1", "n2", "n3"), List.of("n4"));
    report(leader, "n2", LEVEL_1);
    report(leader, "n4", INITIAL);
    assertThat(leader.protocol.status(1, leader.now).missing())
        .containsExactly(ReplicatedLog.Missing.outdated(new NodeId("n4"), LEVEL_1));
    MemberFixture.change(leader, List.of("n1", "n2", "n3", "n4"), List.of());
    assertThat(((Refused) leader.answers.getLast()).why()).contains("n4", "feature level 1");
  }

  @Test
  void memberStopsAtALevelThatItDoesNotSupport() {
    var settings = Settings.small("");
    var members = settings.founders().ruledBy(Rules.of(settings)).atFeatureLevel(NEWEST + 1);
    var machine = new Machine(new Words(), settings.clients());
    assertThatIllegalStateException()
        .isThrownBy(() -> machine.apply(new Entry(1, 1, new Entry.NewMembers(members))))
        .withMessageContaining("upgrade this node");
  }

  @Test
  void defaultSettingAllowsTheNewestLevel() {
    assertThat(Settings.small("").maxFeatureLevel()).isEqualTo(NEWEST);
  }

  private static Simulation group(Map<String, Integer> maxLevels) {
    return Simulation.seeded(1)
        .nodes(
            3,
            node -> {
              int max = maxLevels.getOrDefault(node.id().name(), NEWEST);
              var settings = Settings.small("max-feature-level = " + max);
              return Replicator.create(node, "test", Words::new, settings);
            })
        .start();
  }

  @Test
  void newGroupHasTheNewestLevelFromItsFirstEntry() {
    try (var sim = group(Map.of())) {
      sim.runFor(Duration.ofSeconds(2));
      var status = new GroupProbe(sim).status("n1").orElseThrow();
      assertThat(status.last()).isEqualTo(1);
      assertThat(status.members().featureLevel()).isEqualTo(NEWEST);
    }
  }

  @Test
  void levelRisesWhenTheLastMemberIsUpgradedAndSurvivesRestarts() {
    var maxLevels = new TreeMap<>(Map.of("n3", INITIAL));
    try (var sim = group(maxLevels)) {
      sim.runFor(Duration.ofSeconds(2));
      assertThat(new GroupProbe(sim).status("n1").orElseThrow().members().featureLevel()).isZero();
      for (int level : List.of(NEWEST, INITIAL)) {
        maxLevels.put("n3", level);
        sim.node("n3").crash();
        sim.node("n3").restart();
        sim.runFor(Duration.ofSeconds(2));
        var status = new GroupProbe(sim).status("n3").orElseThrow();
        assertThat(status.members().featureLevel()).isEqualTo(NEWEST);
      }
    }
  }
}
