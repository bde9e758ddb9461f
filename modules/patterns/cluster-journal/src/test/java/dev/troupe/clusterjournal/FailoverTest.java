package dev.troupe.clusterjournal;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sharded carts with {@code troupe-failover.conf}. No supervisor restarts a node that exits. */
@Tag("slow")
@Tag("sweep")
class FailoverTest {

  private final List<String> exited = new ArrayList<>();
  private Carts carts = new Carts();

  /** Returns a cluster that has served all carts, and whose members have not changed recently. */
  private Simulation start(SimulationBuilder nodes) {
    var sim = nodes.onExit((node, why) -> exited.add(node.id().name())).start();
    sim.eventually(ofSeconds(30), "the cluster is whole", sim.cluster()::isWhole);
    sim.runFor(ofSeconds(6));
    carts.fill(sim, ofSeconds(4));
    sim.runFor(ofSeconds(6).plusMillis(sim.seed() * 37 % 1000));
    assertThat(carts.heard).hasSize(10);
    return sim;
  }

  private Simulation start(long seed, int nodes) {
    return start(carts.withFailover(seed, nodes, 3));
  }

  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  private static SimulatedNode leader(Simulation sim) {
    var journal = new SimulatedJournal(sim);
    journal.awaitHealth("n1", 2, ofSeconds(5));
    return journal.leader();
  }

  private static List<SimulatedNode> others(Simulation sim, SimulatedNode node) {
    return sim.nodes().stream().filter(it -> it != node).toList();
  }

  private Duration failoverTime(SimulationBuilder nodes, int victim) {
    try (var sim = start(nodes)) {
      var node = sim.nodes().get(victim);
      node.kill();
      Duration time = carts.timeUntilAllAccept(sim, others(sim, node).getFirst());
      carts.assertNothingLost(sim);
      return time;
    }
  }

  /**
   * Each node in turn, so the shard coordinator and the journal's leaders are among the victims.
   */
  @Test
  void allCartsAcceptWritesWithinThreeSecondsOfAKill() {
    var times = new ArrayList<Duration>();
    for (int seed = 0; seed < Integer.getInteger("troupe.seeds", 3); seed++) {
      carts = new Carts();
      times.add(failoverTime(carts.withFailover(seed, 3, 3), seed % 3));
    }
    carts = new Carts();
    var defaults = failoverTime(carts.world(0, 3), 0);
    Collections.sort(times);
    Duration median = times.get(times.size() / 2);
    System.out.printf(
        "Failover in %d ms (median; %d to %d ms), and in %d ms with Pekko's defaults%n",
        median.toMillis(),
        times.getFirst().toMillis(),
        times.getLast().toMillis(),
        defaults.toMillis());
    assertThat(median).isLessThanOrEqualTo(ofSeconds(3));
    assertThat(defaults).isGreaterThan(ofSeconds(40));
    assertThat(exited).isEmpty();
  }

  @Test
  void slowProfileToleratesALongPauseAndStillFailsOver() {
    var slow = "include required(classpath(\"troupe-failover-slow.conf\"))";
    try (var sim = start(carts.withFailover(1, 3, 3).config(slow))) {
      sim.runFor(ofSeconds(20));
      pause(sim, List.of(sim.node("n2")), ofSeconds(8));
      sim.runFor(ofSeconds(5));
      sim.after(ofSeconds(6), sim.network().blackhole(ids("n2"), ids("n1", "n3"))::heal);
      sim.runFor(ofSeconds(30));
      assertThat(sim.cluster().isWhole()).isTrue();
      sim.node("n2").kill();
      assertThat(carts.timeUntilAllAccept(sim, sim.node("n1"))).isLessThan(ofSeconds(12));
    }
  }

  /** Pekko's keep-majority would keep the other side, which cannot write. */
  @SimulationTest(seeds = 1)
  void sideWithTheJournalsMajoritySurvivesAlthoughItIsSmaller(long seed) {
    try (var sim = start(seed, 5)) {
      sim.network().partition(ids("n2", "n3"), ids("n1", "n4", "n5"));
      assertThat(carts.timeUntilAllAccept(sim, sim.node("n2"))).isLessThan(ofSeconds(5));
      sim.runFor(ofSeconds(10));
      sim.network().healAll();
      sim.runFor(ofSeconds(10));
      assertThat(exited).containsExactlyInAnyOrder("n1", "n4", "n5");
      carts.assertNothingLost(sim);
    }
  }

  @SimulationTest(seeds = 2)
  void cutInOneDirectionDownsOneOfItsEnds(long seed) {
    try (var sim = start(seed, 3)) {
      var leader = leader(sim);
      var from = seed % 2 == 0 ? leader : others(sim, leader).getFirst();
      var to = others(sim, leader).getLast();
      sim.network().cut(from.id(), to.id());
      sim.runFor(ofSeconds(15));
      assertThat(exited).hasSize(1).isSubsetOf(from.id().name(), to.id().name());
      carts.assertNothingLost(sim);
    }
  }

  /** Downing the member with the most broken links would leave one voter that can vote. */
  @SimulationTest(seeds = 1)
  void voterWithoutAVoteDoesNotCountTowardsTheRemainingMajority(long seed) {
    String oneGroupWithAShortLog =
        """
        troupe.cluster-journal.groups = 1
        troupe.cluster-journal.max-catch-up-log = 0
        troupe.replicated-log.groups.cluster-journal-0.trailing-entries = 5
        """;
    try (var sim = start(carts.withFailover(seed, 5, 3).config(oneGroupWithAShortLog))) {
      var journal = new SimulatedJournal(sim);
      journal.awaitHealth("n1", 1, ofSeconds(5));
      var healthy = others(sim, journal.leader()).get(0);
      var emptied = others(sim, journal.leader()).get(1);
      emptied.crash();
      carts.fill(sim, ofSeconds(10));
      sim.runFor(ofSeconds(10));
      sim.network()
          .observe(
              (from, to, what) -> {
                if (to.equals(emptied.id()) && what.endsWith("Piece")) {
                  emptied.disk().full(true); // so that it never finishes copying the files
                }
                return () -> {};
              });
      emptied.disk().replace();
      emptied.restart();
      sim.eventually(ofSeconds(30), "the cluster is whole", sim.cluster()::isWhole);
      sim.runFor(ofSeconds(5));
      assertThat(sim.cluster().isWhole()).isTrue();

      sim.network().partition(List.of(healthy.id()), ids("n4", "n5"));
      sim.runFor(ofSeconds(15));
      assertThat(exited).containsExactlyInAnyOrder("n4", "n5");
      carts.timeUntilAllAccept(sim, healthy);
    }
  }

  private static void pause(Simulation sim, List<SimulatedNode> nodes, Duration time) {
    nodes.forEach(SimulatedNode::pause);
    sim.runFor(time);
    nodes.forEach(SimulatedNode::resume);
  }

  @SimulationTest(seeds = 1)
  void shortPausesAndAPauseOfAllNodesDownNobody(long seed) {
    try (var sim = start(seed, 4)) {
      carts.fill(sim, ofSeconds(15));
      for (var node : sim.nodes()) {
        pause(sim, List.of(node), ofMillis(1200));
        sim.runFor(ofMillis(500));
      }
      sim.node("n4").pause();
      pause(sim, others(sim, sim.node("n4")), ofSeconds(20));
      sim.runFor(ofSeconds(2));
      sim.node("n4").resume();
      sim.runFor(ofSeconds(10));
      assertThat(sim.cluster().isWhole()).isTrue();
    }
  }

  /** The nodes that take over the shards are busy, and pause for longer than is usually allowed. */
  @SimulationTest(seeds = 1)
  void pausesAfterAFailoverCauseNoCascade(long seed) {
    try (var sim = start(seed, 5)) {
      sim.node("n5").kill();
      carts.timeUntilAllAccept(sim, sim.node("n1"));
      pause(sim, List.of(sim.node("n4")), ofSeconds(4));
      carts.assertNothingLost(sim);
      assertThat(exited).isEmpty();
    }
  }

  @SimulationTest(seeds = 1)
  void replacedCartsOfAnIsolatedNodeCannotWrite(long seed) {
    try (var sim = start(seed, 3)) {
      sim.network().partition(ids("n1"), ids("n2", "n3"));
      carts.timeUntilAllAccept(sim, sim.node("n2"));
      sim.network().healAll();
      carts.addToAll(sim.node("n1"));
      sim.runFor(ofSeconds(10));
      assertThat(carts.replacedWriters).isPositive();
      assertThat(exited).containsExactly("n1");
      carts.assertNothingLost(sim);
    }
  }

  @SimulationTest(seeds = 1)
  void withoutAMajorityNobodyIsDowned(long seed) {
    try (var sim = start(seed, 3)) {
      sim.network().partition(ids("n1"), ids("n2", "n3"));
      sim.network().partition(ids("n2"), ids("n3"));
      sim.runFor(ofSeconds(60));
      sim.network().healAll();
      carts.assertNothingLost(sim);
      assertThat(sim.cluster().isWhole()).isTrue();
    }
  }

  /** Returns the node that comes back after two of three were killed. */
  private static SimulatedNode loseMajority(Simulation sim) {
    sim.node("n1").kill();
    sim.node("n2").kill();
    sim.runFor(ofSeconds(20));
    return sim.node("n2");
  }

  @SimulationTest(seeds = 2)
  void serviceResumesWhenAMajorityReturnsAtNewAddresses(long seed) {
    try (var sim = start(seed, 3)) {
      loseMajority(sim);
      for (String name : seed % 2 == 0 ? List.of("n2") : List.of("n1", "n2")) {
        sim.node(name).changeAddress();
        sim.node(name).restart();
      }
      assertThat(carts.timeUntilAllAccept(sim, sim.node("n3"))).isLessThan(ofSeconds(15));
      assertThat(exited).isEmpty();
      carts.assertNothingLost(sim);
    }
  }

  @SimulationTest(seeds = 1)
  void survivorRestartsIfPekkoCannotAdmitTheReturningMajority(long seed) {
    try (var sim = start(seed, 3)) {
      loseMajority(sim).restart();
      sim.eventually(ofSeconds(10), "n3 exits", () -> exited.equals(List.of("n3")));
      sim.node("n3").restart();
      assertThat(carts.timeUntilAllAccept(sim, sim.node("n3"))).isLessThan(ofSeconds(15));
      carts.assertNothingLost(sim);
    }
  }

  @SimulationTest(seeds = 2)
  void gracefulStopOfTheLeaderDelaysNoWriteBy200Milliseconds(long seed) {
    try (var sim = start(seed, 3)) {
      var leader = leader(sim);
      var latencies = new ArrayList<Duration>();
      leader.stop();
      for (int i = 0; i < 300; i++) {
        Duration sent = sim.time();
        others(sim, leader)
            .get(i % 2)
            .call(
                "write",
                system ->
                    JournalRuntime.in(system)
                        .change(0, AdvancePosition.NO_OP)
                        .thenRun(() -> latencies.add(sim.time().minus(sent))));
        sim.runFor(ofMillis(20));
      }
      assertThat(exited).containsExactly(leader.id().name());
      assertThat(latencies).hasSize(300);
      System.out.printf("The slowest write took %d ms%n", Collections.max(latencies).toMillis());
      assertThat(Collections.max(latencies)).isLessThan(ofMillis(200));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 25})
  void nodeWhoseLinksAreRepairedLastIsNotDowned(int outageSeconds) {
    try (var sim = start(outageSeconds, 3)) {
      var early = sim.network().partition(ids("n2"), ids("n3"));
      var late = sim.network().partition(ids("n1"), ids("n2", "n3"));
      sim.runFor(ofSeconds(outageSeconds));
      early.heal();
      sim.runFor(ofSeconds(5));
      late.heal();
      assertThat(carts.timeUntilAllAccept(sim, sim.node("n2"))).isLessThan(ofSeconds(5));
      sim.runFor(ofSeconds(10));
      assertThat(exited).isEmpty();
    }
  }

  @SimulationTest(seeds = 1)
  void toleratedPacketLossAndPauseDownNobody(long seed) {
    try (var sim = start(seed, 3)) {
      for (var node : sim.nodes()) {
        var rest = others(sim, node).stream().map(SimulatedNode::id).toList();
        sim.after(ofSeconds(1), sim.network().blackhole(List.of(node.id()), rest)::heal);
        sim.runFor(ofSeconds(5));
        pause(sim, List.of(node), ofMillis(1700));
        sim.runFor(ofSeconds(11));
      }
      assertThat(sim.cluster().isWhole()).isTrue();
    }
  }

  @SimulationTest(seeds = 1)
  void memberThatRespondsOnlyToRaftIsNotDownedForAMinute(long seed) {
    try (var sim = start(seed, 3)) {
      var follower = others(sim, leader(sim)).getLast();
      follower.call(
          "stop heartbeats",
          system ->
              Adapter.toClassic(system)
                  .actorSelection("/system/cluster/heartbeatReceiver")
                  .tell(PoisonPill.getInstance(), null));
      sim.runFor(ofSeconds(55));
      assertThat(exited).isEmpty();
      sim.runFor(ofSeconds(15));
      assertThat(exited).containsExactly(follower.id().name());
    }
  }

  @SimulationTest(seeds = 2)
  void brokenLinkRestartsANodeOnceAndIsNamedInTheLog(long seed) {
    try (var sim = start(seed, 3 + (int) (seed % 2))) {
      var leader = leader(sim);
      var other = others(sim, leader).getLast();
      var cut = sim.network().cut(other.id(), leader.id());
      sim.eventually(ofSeconds(10), "it exits", () -> !other.isUp());
      sim.after(ofSeconds(2), other::restart);
      sim.runFor(ofSeconds(30));
      assertThat(exited).containsExactly(other.id().name());
      assertThat(carts.timeUntilAllAccept(sim, leader)).isLessThan(ofSeconds(1));
      assertThat(sim.log())
          .anyMatch(
              it ->
                  it.matches(".*Downing .*%s:\\d+ cannot reach \\S*%s:.*".formatted(leader, other)))
          .anyMatch(it -> it.matches(".*gets no reply from \\S*%s:.*".formatted(leader)));
      assertThat(sim.log()).filteredOn(it -> it.contains("this node exits")).hasSize(1);
      cut.heal();
      sim.eventually(ofSeconds(5), "the cluster is whole", sim.cluster()::isWhole);
    }
  }

  @Test
  void memberWithoutFormationDelaysNoJoin() {
    String seedNodes =
        """
        troupe.cluster.formation = off
        pekko.cluster.seed-nodes = ["pekko://simulation@node-n1:25520"]
        """;
    try (var sim = carts.withFailover(1, 4, 3).nodeConfig("n4", seedNodes).start()) {
      sim.eventually(ofSeconds(30), "the cluster is whole", sim.cluster()::isWhole);
      sim.node("n2").kill();
      sim.node("n2").restart();
      sim.eventually(ofSeconds(10), "n2 has rejoined", sim.cluster()::isWhole);
    }
  }

  @Test
  void shardsMoveOnlyAfterAConfiguredRemovalMargin() {
    var nodes = carts.withFailover(1, 3, 3).config("pekko.cluster.down-removal-margin = 20s");
    assertThat(failoverTime(nodes, 0)).isBetween(ofSeconds(20), ofSeconds(25));
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe-failover.conf", "troupe-failover-slow.conf"})
  void crashStopsNoRememberedEntityOnOtherNodes(String profile) {
    var key = EntityTypeKey.create(String.class, "session");
    var stopped = new ArrayList<String>();
    var session =
        Entity.of(
            key,
            entity ->
                Behaviors.receive(String.class)
                    .onSignal(
                        PostStop.class,
                        any -> {
                          stopped.add(entity.getEntityId());
                          return Behaviors.same();
                        })
                    .build());
    var nodes =
        carts
            .withFailover(1, 3, 3)
            .config("include required(classpath(\"%s\"))".formatted(profile))
            .config("pekko.cluster.sharding { number-of-shards = 6, remember-entities = on }");
    try (var sim = start(nodes)) {
      sim.nodes().forEach(node -> node.call("init", it -> ClusterSharding.get(it).init(session)));
      sim.runFor(ofSeconds(2));
      sim.after(ofSeconds(3), sim.node("n1")::kill);
      for (int i = 0; i < 150; i++) {
        String id = "s" + i;
        sim.node("n2").call("start", it -> ClusterSharding.get(it).entityRefFor(key, id).tell(""));
        sim.runFor(ofMillis(100));
      }
      assertThat(stopped).isEmpty();
    }
  }
}
