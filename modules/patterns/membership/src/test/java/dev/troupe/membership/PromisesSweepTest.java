package dev.troupe.membership;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;

/**
 * The promises of the manual's pages on heartbeats, phi, gossip and the emergent leader. Each seed
 * has five or seven distant nodes, of which the largest minority fails, including the leader.
 */
@Tag("slow")
@Tag("sweep")
class PromisesSweepTest {
  private static FarCluster cluster(long seed) {
    return new FarCluster(seed, seed % 2 == 0 ? 5 : 7, "");
  }

  private static List<SimulatedNode> minority(FarCluster cluster) {
    return cluster.victims(cluster.sim.nodes().size() / 2);
  }

  private static List<TraceEvent> verdicts(FarCluster cluster, SimulatedNode by, String level) {
    return cluster.events("level-changed").stream()
        .filter(it -> it.node().equals(by.id().name()) && it.text("to").equals(level))
        .toList();
  }

  private static double phi(FarCluster cluster, SimulatedNode by, SimulatedNode of) {
    var reply = new ArrayList<Double>();
    by.call(
        "phi",
        it -> Membership.get(it).phi(of.id().name()).thenAccept(phi -> phi.ifPresent(reply::add)));
    cluster.sim.eventually(ofSeconds(1), "phi", () -> !reply.isEmpty());
    return reply.getFirst();
  }

  @SimulationTest(seeds = 20)
  void everyCrashIsSuspectedWithinThreeSecondsAndFailedWithinSix(long seed) {
    try (var cluster = cluster(seed)) {
      var killedAt = new TreeMap<String, Long>();
      var victims = minority(cluster);
      for (var victim : victims) {
        cluster.runForUpTo(ofSeconds(cluster.random.nextBoolean() ? 1 : 20));
        victim.kill();
        killedAt.put(victim.id().name(), cluster.sim.instant().toEpochMilli() * 1000);
      }
      cluster.sim.runFor(ofSeconds(6));

      for (var observer : cluster.running()) {
        for (String level : List.of("SUSPECT", "FAILED")) {
          assertThat(verdicts(cluster, observer, level))
              .map(it -> (it.atMicros() - killedAt.getOrDefault(it.text("peer"), 0L)) / 1e6)
              .hasSameSizeAs(victims)
              .allMatch(seconds -> seconds > 0 && seconds <= (level.equals("SUSPECT") ? 3 : 6));
        }
        for (var peer : cluster.except(List.of(observer))) {
          assertThat(phi(cluster, observer, peer)).matches(it -> peer.isUp() ? it < 1 : it > 8);
        }
      }
      cluster.awaitAgreement(ofSeconds(14));
    }
  }

  @SimulationTest(seeds = 20, mustReach = "own-pause")
  void overlappingPausesOfThreeSecondsFailNobody(long seed) {
    try (var cluster = cluster(seed)) {
      var leader = cluster.leader();
      for (var victim : minority(cluster)) {
        cluster.runForUpTo(ofSeconds(2));
        victim.pause();
        cluster.sim.after(ofSeconds(3), victim::resume);
      }
      cluster.sim.runFor(ofSeconds(15));

      assertThat(cluster.running()).flatMap(it -> verdicts(cluster, it, "FAILED")).isEmpty();
      assertThat(cluster.events("member-failed")).isEmpty();
      assertThat(cluster.leader()).isEqualTo(leader);
    }
  }

  @SimulationTest(seeds = 20, mustReach = "cascade-halted")
  void minorityBlamesNobodyAndAllValuesArriveAfterThePartition(long seed) {
    try (var cluster = cluster(seed)) {
      var minority = minority(cluster);
      cluster.cutOff(minority);
      cluster
          .running()
          .forEach(it -> it.call("publish", system -> Membership.get(system).publish("zone", "a")));
      cluster.await(
          ofSeconds(20), "the majority agrees", () -> cluster.agree(cluster.except(minority)));
      cluster.runForUpTo(ofSeconds(70));
      assertThat(minority).flatMap(it -> verdicts(cluster, it, "FAILED")).isEmpty();
      cluster.sim.network().healAll();

      cluster.awaitAgreement(ofSeconds(15));
      assertThat(cluster.view(cluster.leader()).members())
          .allMatch(it -> it.values().containsKey("zone"));
      assertThat(cluster.events("gossip-traffic"))
          .isNotEmpty()
          .allMatch(it -> 8 * it.number("bytes") <= 48 * it.number("millis"), "within 48 kbit/s");
    }
  }

  @SimulationTest(seeds = 20)
  void updateSpreadsWithinThreeSecondsWhileOthersHaveJustCrashed(long seed) {
    try (var cluster = cluster(seed)) {
      minority(cluster).forEach(SimulatedNode::crash);
      cluster.running().getLast().call("publish", it -> Membership.get(it).publish("zone", "a"));
      cluster.sim.runFor(ofSeconds(3));

      for (var node : cluster.running()) {
        assertThat(cluster.view(node).members()).anyMatch(it -> it.values().containsKey("zone"));
      }
    }
  }

  @SimulationTest(seeds = 20)
  void staleMemberDoesNotResurrectADepartedOne(long seed) {
    try (var cluster = cluster(seed)) {
      var victims = minority(cluster);
      var others = cluster.except(victims);
      var stale = victims.subList(1, victims.size());
      stale.forEach(SimulatedNode::pause);
      victims.getFirst().stop();
      cluster.await(ofSeconds(20), "the others agree", () -> cluster.agree(others));
      String departed = victims.getFirst().id().name();
      cluster.sim.always(
          "it stays away",
          () ->
              others.stream()
                  .flatMap(it -> cluster.view(it).members().stream())
                  .noneMatch(it -> it.node().equals(departed)));
      stale.forEach(SimulatedNode::resume);

      cluster.awaitAgreement(ofSeconds(15));
    }
  }

  @SimulationTest(seeds = 20)
  void restartedLeaderDoesNotTakeOverWhateverItsClockSays(long seed) {
    try (var cluster =
        new FarCluster(seed, 5, seed % 2 == 0 ? "" : "troupe.gossip.contacts = [n1]")) {
      if (cluster.random.nextBoolean()) { // This gives the others positions from their clocks.
        var others = cluster.except(cluster.victims(1));
        cluster.cutOff(others);
        others.forEach(SimulatedNode::crash);
        others.forEach(SimulatedNode::restart);
        cluster.sim.runFor(ofSeconds(15));
        cluster.sim.network().healAll();
        cluster.awaitAgreement(ofSeconds(15));
        awaitStoredPositions(cluster);
      }
      var victims = minority(cluster);
      victims.forEach(SimulatedNode::crash);
      victims.forEach(it -> it.clocks().jump(ofHours(cluster.random.nextInt(-24, 24))));
      restartBehindPartition(cluster, victims);
    }
  }

  @SimulationTest(seeds = 10)
  void leaderThatRestartsWithAnEmptyDiskDoesNotTakeOver(long seed) {
    try (var cluster = new FarCluster(seed, 5, "troupe.gossip.contacts = [n1, n2, n3]")) {
      var victims = minority(cluster);
      victims.forEach(SimulatedNode::crash);
      victims.forEach(it -> it.disk().replace());
      restartBehindPartition(cluster, victims);
    }
  }

  /**
   * Returns in the step in which the leader has stored the highest position. Equal snapshots do not
   * imply that: they look the same while it still has the entries of former incarnations. Until
   * then only clocks order the two sides, which is the limit that the page states.
   */
  private static void awaitStoredPositions(FarCluster cluster) {
    String leader = cluster.leader().id().name();
    long highest =
        cluster.events("gossip-stored").stream()
            .mapToLong(it -> it.number("position"))
            .max()
            .orElseThrow();
    cluster.sim.eventually(
        ofSeconds(3),
        "the leader has stored the highest position",
        () ->
            cluster.events("gossip-stored").stream()
                .anyMatch(it -> it.node().equals(leader) && it.number("position") >= highest));
  }

  private static void restartBehindPartition(FarCluster cluster, List<SimulatedNode> victims) {
    cluster.awaitAgreement(ofSeconds(20));
    var successor = cluster.leader();
    cluster.sim.always("the successor leads", () -> cluster.view(successor).leads());
    cluster.cutOff(victims);
    victims.forEach(SimulatedNode::restart);
    cluster.runForUpTo(ofSeconds(30));
    cluster.sim.network().healAll();
    cluster.awaitAgreement(ofSeconds(15));
  }
}
