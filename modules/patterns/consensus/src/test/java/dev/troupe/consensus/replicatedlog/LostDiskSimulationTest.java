package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Applied;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Missing;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Propose;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group heals without an operator when voters return with an empty disk or an old copy. */
class LostDiskSimulationTest {

  private int written;

  private static Simulation start(String overrides) {
    var settings = Settings.small(overrides);
    return Simulation.seeded(1)
        .nodes(3, node -> Replicator.create(node, "test", Words::new, settings))
        .start();
  }

  /** The reply counts all words, so it shows that none was lost. */
  private void write(Simulation sim) {
    var applied =
        new Desk(sim)
            .insist(
                Applied.class,
                Duration.ofSeconds(10),
                to -> new Propose(Propose.NO_SESSION, 1, Bytes.of("word"), to));
    assertThat(applied.result().text()).isEqualTo(Integer.toString(++written));
  }

  private static SimulatedNode leader(Simulation sim) {
    return sim.node(new Desk(sim).leader().orElseThrow());
  }

  private static List<SimulatedNode> followers(Simulation sim) {
    var leader = leader(sim);
    return sim.nodes().stream().filter(node -> node != leader).toList();
  }

  private static void restartEmpty(SimulatedNode node) {
    node.crash();
    node.disk().replace();
    node.restart();
  }

  private void assertEveryDiskCanBeReplacedInTurn(String settings) {
    try (var sim = start(settings)) {
      for (SimulatedNode node : sim.nodes()) {
        for (int i = 0; i < 10; i++) {
          write(sim);
        }
        restartEmpty(node);
        sim.runFor(Duration.ofSeconds(2));
        assertThat(new Desk(sim).status(node.id().name()).orElseThrow().missing()).isEmpty();
      }
      leader(sim).crash();
      write(sim);
    }
  }

  @Test
  void everyDiskCanBeReplacedInTurn() {
    assertEveryDiskCanBeReplacedInTurn("");
  }

  /** This rule allows no configuration of two voters, so the voter cannot be removed first. */
  @Test
  void everyDiskCanBeReplacedInTurnUnderAZoneQuorum() {
    assertEveryDiskCanBeReplacedInTurn(
        "quorum { kind = zones, zones { a = [n1], b = [n2], c = [n3] } }");
  }

  @Test
  void leaderThatStaysInOfficeReadmitsTwoEmptyDisks() {
    try (var sim = start("min-election-timeout = 1s, max-election-timeout = 2s")) {
      write(sim);
      followers(sim).forEach(LostDiskSimulationTest::restartEmpty);
      sim.runFor(Duration.ofSeconds(2));
      leader(sim).crash();
      write(sim);
    }
  }

  @Test
  void twoEmptyDisksElectNobodyAndReportTheirLostVotes() {
    try (var sim = start("")) {
      write(sim);
      var lost = List.of(leader(sim), followers(sim).getFirst());
      lost.forEach(LostDiskSimulationTest::restartEmpty);
      sim.runFor(Duration.ofSeconds(3));
      assertThat(new Desk(sim).leader()).isEmpty();
      for (SimulatedNode node : lost) {
        assertThat(new Desk(sim).status(node.id().name()).orElseThrow().missing())
            .extracting(Missing::node)
            .contains(node.id());
      }
    }
  }

  @Test
  void followerWithAnOldCopyOfItsDiskTakesANewIdentityAndCatchesUp() {
    try (var sim = start("")) {
      write(sim);
      var follower = followers(sim).getFirst();
      var backup = follower.disk().backup();
      long before = identity(sim, follower.id());
      write(sim);
      sim.runFor(Duration.ofMillis(200));
      follower.crash();
      follower.disk().restore(backup);
      follower.restart();
      sim.runFor(Duration.ofSeconds(2));
      assertThat(identity(sim, follower.id())).isNotEqualTo(before);
      leader(sim).crash();
      write(sim);
    }
  }

  private static long identity(Simulation sim, NodeId node) {
    return new Desk(sim)
        .status(leader(sim).id().name())
        .orElseThrow()
        .members()
        .identities()
        .get(node);
  }
}
