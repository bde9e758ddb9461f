package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the upgrade procedure of {@code modules/UPGRADING.md} under load. This build stands in
 * for the old one, with a lower {@code max-feature-level}; {@link FirstReleaseTest} has real old
 * disks.
 */
@Tag("slow")
class UpgradeTest {

  private static final String MAX_LEVEL = "troupe.replicated-log.max-feature-level";
  private static final int NEWEST = ConfigFactory.defaultReference().getInt(MAX_LEVEL);
  private static final String HELD = MAX_LEVEL + " = " + FeatureLevel.INITIAL;
  private static final String RELEASED = MAX_LEVEL + " = " + NEWEST;

  @TempDir private static Path folder;

  @SimulationTest(seeds = 1)
  void featureLevelRisesOnlyAfterTheLastNodeOfTheSecondRollingRestart(long seed) {
    String settings = HELD + ", troupe.cluster-journal { groups = 2, backup.reserve = 0 }";
    try (var cluster = new OperatedJournal(seed, settings)) {
      cluster.audit();
      var backedUp = cluster.acknowledged();
      Path backup = folder.resolve("before-upgrade-" + seed);
      cluster.admin(it -> it.backup(backup));

      List.of("n3", "n2", "n1").forEach(node -> restart(cluster, node, HELD));
      List.of("n3", "n2").forEach(node -> restart(cluster, node, RELEASED));
      assertThat(levels(cluster)).containsExactly(FeatureLevel.INITIAL, FeatureLevel.INITIAL);
      restart(cluster, "n1", RELEASED);
      assertThat(levels(cluster)).containsExactly(NEWEST, NEWEST);
      assertThat(cluster.status().problems()).isEmpty();

      // The backup of step 1 is now the only way back.
      cluster.rebuild("%s, troupe.cluster-journal.restore-from = \"%s\"".formatted(HELD, backup));
      cluster.rewindTo(backedUp);
      cluster.audit();
      assertThat(levels(cluster)).containsOnly(FeatureLevel.INITIAL);
    }
  }

  private static void restart(OperatedJournal cluster, String name, String settings) {
    SimulatedNode node = cluster.sim.node(name);
    node.stop();
    cluster.sim.eventually(OperatedJournal.TIMEOUT, name + " exits", () -> !node.isUp());
    node.configure(settings);
    node.restart();
    cluster.awaitRunning(name);
    cluster.awaitRedundancy(3);
    cluster.audit();
  }

  /** Returns the level of each group, after its leader has had time to raise it. */
  private static List<Integer> levels(OperatedJournal cluster) {
    cluster.sim.runFor(Duration.ofSeconds(5));
    var survey =
        cluster.journal.await("app", on -> JournalRuntime.in(on).surveyor().survey(List.of()));
    return survey.groups().stream().map(it -> it.members().orElseThrow().featureLevel()).toList();
  }
}
