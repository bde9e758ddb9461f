package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LimitAdoptionTest {

  private static final String[] ALL = {"n1", "n2", "n3"};

  private Simulation sim;

  // The settings of the nodes that start from now on
  private long maxKeys = 10;
  private int maxSessions = 8;
  private int level = FeatureLevel.NEWEST;

  private void start() {
    sim =
        Simulation.seeded(1)
            .nodes(
                3,
                node ->
                    Replicator.create(
                        node,
                        "test",
                        Words::new,
                        Settings.small(
                                "max-feature-level = %d, max-sessions = %d"
                                    .formatted(level, maxSessions))
                            .withLimits(new TreeMap<>(Map.of("max-keys", maxKeys)))))
            .start();
    sim.runFor(Duration.ofSeconds(2));
  }

  @AfterEach
  void stop() {
    sim.close();
  }

  private Rules deploy(String... nodes) {
    for (String node : nodes) {
      sim.node(node).crash();
      sim.node(node).restart();
      sim.runFor(Duration.ofSeconds(2));
    }
    return new GroupProbe(sim).status("n1").orElseThrow().members().rules().orElseThrow();
  }

  @Test
  void eachLimitChangesOnlyWhenAllVotersHaveTheSameSetting() {
    start();
    maxKeys = 20;
    maxSessions = 9;
    deploy("n1", "n2");
    sim.node("n3").crash(); // A node with the new settings leads from now on.
    sim.runFor(Duration.ofSeconds(3));
    assertThat(deploy().sessions()).isEqualTo(8);

    maxKeys = 30;
    sim.node("n3").restart();
    sim.runFor(Duration.ofSeconds(2));
    assertThat(deploy().sessions()).isEqualTo(9);
    assertThat(deploy().limits()).isEqualTo(Map.of("max-keys", 10L));
    assertThat(deploy("n1", "n2").limits()).isEqualTo(Map.of("max-keys", 30L));
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.LEVEL_2, FeatureLevel.LEVEL_3})
  void operatorsLimitStaysUntilItsOwnSettingChanges(int levelOfTheChange) {
    level = levelOfTheChange;
    start();
    Rules before = deploy();
    var rules =
        new Rules(before.quorum(), 8, before.answersEach(), new TreeMap<>(Map.of("max-keys", 99L)));
    new GroupProbe(sim)
        .retryUntil(
            ReplicatedLog.MembersChanged.class,
            Duration.ofSeconds(5),
            to -> new ReplicatedLog.ChangeRules(1, rules, to));
    level = FeatureLevel.NEWEST;
    deploy(ALL);
    maxSessions = 9;
    assertThat(deploy(ALL).sessions()).isEqualTo(9);
    assertThat(deploy().limits()).isEqualTo(Map.of("max-keys", 99L));

    for (long setting : List.of(99L, 10L)) {
      maxKeys = setting;
      assertThat(deploy(ALL).limits()).containsEntry("max-keys", setting);
    }
  }

  @Test
  void agreedLimitIsAdoptedBeforeTheNextPoll() {
    start();
    maxSessions = 9;
    sim.nodes().forEach(SimulatedNode::crash);
    sim.nodes().forEach(SimulatedNode::restart);
    new GroupProbe(sim)
        .retryUntil(
            ReplicatedLog.SessionOpened.class,
            Duration.ofSeconds(5),
            to -> new ReplicatedLog.OpenSession(1, to));
    sim.runFor(Settings.small("").timing().shortest().dividedBy(2));
    assertThat(deploy().sessions()).as("the agreed limit before the next poll").isEqualTo(9);
  }
}
