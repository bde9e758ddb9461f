package dev.troupe.clusterjournal;

import static dev.troupe.clusterjournal.OperatedJournal.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.junit.SimulationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("sweep")
class FencingTokenTest {

  /**
   * The claim of n4 is applied, then that of n5, and then a retry of the first by the next leader.
   * Only then does n4 get the reply to its first attempt.
   */
  @SimulationTest(seeds = 1)
  void retriedClaimDoesNotLetTheLowerTokenWrite(long seed) {
    try (var cluster = new OperatedJournal(seed, "")) {
      cluster.awaitWrites();
      cluster.pauseLoad();
      for (String node : List.of("n4", "n5")) {
        cluster.journal.await(node, on -> JournalRuntime.in(on).initialGroups());
        cluster.journal.await(node, on -> JournalRuntime.in(on).change(0, AdvancePosition.NO_OP));
      }
      cluster.journal.awaitHealth(1, TIMEOUT);
      NodeId leader = cluster.journal.leader().id();
      NodeId successor = cluster.journal.follower().id();
      var n4 = new NodeId("n4");
      var network = cluster.sim.network();
      var wasRetried = new AtomicBoolean();
      network.observe(
          (from, to, what) ->
              () -> {
                if (from.equals(n4) && to.equals(successor) && what.endsWith("Propose")) {
                  network.hold(successor, n4);
                  wasRetried.set(true);
                }
              });

      network.hold(leader, n4);
      var earlier = new TokenHolder(cluster, "n4");
      cluster.sim.runFor(Duration.ofMillis(100));
      long laterToken = new TokenHolder(cluster, "n5").token();
      cluster.journal.transferLeadership(successor.name());
      cluster.sim.eventually(TIMEOUT, "the claim is retried", wasRetried::get);
      cluster.sim.runFor(Duration.ofMillis(100));
      network.release(leader, n4);
      cluster.sim.runFor(Duration.ofMillis(100));
      network.observe(null);
      network.healAll();

      assertThat(earlier.token()).isLessThan(laterToken);
      assertThat(earlier.writes()).isFalse();
      var recovered = new TokenHolder(cluster, "n4");
      assertThat(recovered.token()).isGreaterThan(laterToken);
      assertThat(recovered.writes()).isTrue();
    }
  }

  @Test
  void restoreFencesAnActorThatRecoveredBeforeIt(@TempDir Path folder) {
    Path file = folder.resolve("backup");
    try (var old = new OperatedJournal(1, "troupe.cluster-journal.backup.reserve = 0")) {
      old.awaitWrites();
      old.admin(it -> it.backup(file));
    }
    try (var cluster = new OperatedJournal(1, "")) {
      cluster.pauseLoad();
      cluster.journal.awaitHealth(1, TIMEOUT);
      var early = new TokenHolder(cluster, "app");
      early.token();
      cluster.admin(it -> it.restore(file));
      assertThat(early.writes()).isFalse();
    }
  }

  @Test
  void tokensRiseAcrossAnUpgradeAndARestoreIntoFewerGroups(@TempDir Path folder) {
    String twoGroups = "troupe.cluster-journal { groups = 2, backup.reserve = 0 }\n";
    String maxLevel = "troupe.replicated-log.max-feature-level = ";
    try (var cluster = new OperatedJournal(1, twoGroups + maxLevel + 0)) {
      cluster.awaitWrites();
      cluster.pauseLoad();
      var upgraded = new TokenHolder(cluster, "app");
      long beforeUpgrade = upgraded.token();
      for (String node : List.of("n1", "n2", "n3")) {
        cluster.journal.restart(node, maxLevel + 2);
        cluster.journal.awaitHealth(2, TIMEOUT);
      }
      assertThat(upgraded.writes()).isTrue();
      assertThat(new TokenHolder(cluster, "app").token()).isGreaterThan(beforeUpgrade);

      Path file = folder.resolve("backup");
      cluster.admin(it -> it.backup(file));
      long afterBackup = new TokenHolder(cluster, "app").token();
      cluster.rebuild(
          "troupe.cluster-journal { groups = 1, restore-from = \"%s\" }\n".formatted(file)
              + maxLevel
              + 2);
      cluster.resumeLoad();
      cluster.awaitWrites();
      assertThat(new TokenHolder(cluster, "app").token()).isGreaterThan(afterBackup);
    }
  }
}
