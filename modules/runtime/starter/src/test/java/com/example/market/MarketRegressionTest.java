package com.example.market;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Provokes the rare timings with which the sweep has found bugs. */
@Tag("slow")
@ExtendWith(SilentLog.class)
@Tag("sweep")
class MarketRegressionTest {

  @SimulationTest(seeds = 1)
  void burstIsAdmittedJustAfterAnIdleNodeReturnedItsShare(long seed) {
    Run.check(Choices.of(seed, List.of()), Feature.CALM, MarketRegressionTest::sendBursts);
  }

  /** A node returns its share after about eleven seconds without a call. */
  private static void sendBursts(Run run) {
    var quotes = run.parts.stream().filter(Quotes.class::isInstance).findFirst().orElseThrow();
    run.traffic.pause();
    for (int pauseMillis : List.of(1_000, 11_500, 12_000, 12_500)) {
      run.sim.runFor(ofMillis(pauseMillis));
      for (int i = 0; i < 12; i++) {
        run.traffic.send(quotes, run.traffic.nextId());
      }
    }
  }

  @SimulationTest(seeds = 1, mustReach = "a late success of a parked pivot")
  void pivotThatSucceedsOnANodeThatIsCutOffAfterItsShardHasMovedIsPaidOnce(long seed) {
    Run.check(
        Choices.of(seed, List.of(Feature.PAYMENTS, Feature.LARGE_BURST, Feature.PARTITIONED_NODE)),
        Feature.PAYMENTS,
        MarketRegressionTest::cutOffOpenPivots);
  }

  /**
   * A shard that has moved to the new node retries a call whose node is silent for a minute. That
   * node can report the first attempt's success only if it has not been downed meanwhile.
   */
  private static void cutOffOpenPivots(Run run) {
    String lateDowning = "pekko.cluster.split-brain-resolver.stable-after = 2m";
    run.traffic.pause();
    run.operator.rollOut(it -> it.configure(lateDowning));
    run.payments.provider.stallPivots(ofMinutes(5));
    LongStream.generate(run.traffic::nextId)
        .filter(
            it -> it % 10 == 2 && it % 3 != 0) // Their retries are refused, and none is cancelled.
        .limit(20)
        .forEach(it -> run.traffic.send(run.payments, it));
    run.sim.runFor(ofSeconds(5));
    run.sim.addNode(Run.CLIENT, Releases.of(1, run), lateDowning);
    for (String voter : Run.VOTERS) {
      run.operator.awaitCluster();
      run.sim.runFor(ofSeconds(20));
      run.payments.calls.failing(run.instances.get(voter));
      var id = new NodeId(voter);
      var others = run.sim.nodes().stream().map(SimulatedNode::id).filter(it -> !it.equals(id));
      var cut = run.sim.network().partition(others.toList(), List.of(id));
      run.sim.runFor(ofSeconds(70));
      cut.heal();
    }
    run.sim.runFor(ofMinutes(1)); // The pivots succeed, and their nodes report that.
  }

  @SimulationTest(seeds = 1)
  void raisedLimitAppliesOnePollAfterTheLastVoterHasIt(long seed) {
    Run.check(
        Choices.of(seed, List.of(Feature.FULL_QUEUE, Area.ONLY_COORDINATION)),
        Feature.FULL_QUEUE,
        MarketRegressionTest::raiseLimit);
  }

  private static void raiseLimit(Run run) {
    int bytes = Settings.LARGE_JOB_BYTES;
    run.traffic.pause();
    assertThat(IntStream.range(0, 64).allMatch(i -> run.jobs.accepts("exports", bytes))).isFalse();
    for (String voter : Run.VOTERS.reversed()) {
      run.operator.awaitCluster();
      var node = run.sim.node(voter);
      node.configure("troupe.coordination.max-bytes = " + 10 * Settings.SMALL_POOL_BYTES);
      stop(run, node);
      node.restart();
    }
    // The leader cannot hear n1, the last voter, until that has finished starting.
    String leader =
        run.sim.events().stream()
            .filter(
                it ->
                    it.what().equals("leader-elected")
                        && it.text("group").equals(Coordination.GROUP))
            .toList()
            .getLast()
            .node();
    var cut = run.sim.network().cut(new NodeId("n1"), new NodeId(leader));
    run.sim.runFor(ofSeconds(15));
    cut.heal();
    run.sim.runFor(ofMillis(700)); // It polls the voters every 400 ms.
    run.jobs.require(
        Promise.PROCEDURES_WORK,
        run.jobs.accepts(leader, "exports", bytes),
        "raising max-bytes on all voters had no effect");
    run.jobs.discardAll("exports");
  }

  @SimulationTest(seeds = 1, also = 6)
  void jobsRunOnceOnANodeWhoseFirstLeasesAreGrantedLate(long seed) {
    Run.check(
        Choices.of(seed, List.of(Feature.DEPLOYS, Area.ONLY_COORDINATION)),
        Feature.DEPLOYS,
        MarketRegressionTest::restartSlowly);
  }

  /** The grants take over two thirds of the TTL, and jitter lets a renewal come between two. */
  private static void restartSlowly(Run run) {
    var sim = run.sim;
    var client = sim.node(Run.CLIENT);
    var voters = Run.VOTERS.stream().map(it -> sim.node(it).id()).toList();
    var jittery =
        LinkSettings.LOCAL_NETWORK.withLatency(Latency.exponential(ofMillis(1), ofMillis(80)));
    run.traffic.pause();
    voters.forEach(voter -> sim.network().link(voter, client.id(), jittery));
    for (int seconds : List.of(5, 6, 5, 6)) {
      stop(run, client);
      var cut = sim.network().partition(voters, List.of(client.id()));
      client.restart();
      sim.after(ofSeconds(seconds), cut::heal);
      sim.runFor(ofSeconds(8));
      for (int i = 0; i < 60; i++) {
        run.traffic.send(run.jobs, run.traffic.nextId());
      }
      sim.runFor(ofSeconds(5));
      run.operator.awaitCluster();
    }
  }

  private static void stop(Run run, SimulatedNode node) {
    node.stop();
    run.sim.eventually(Run.TIMEOUT, node + " exits", () -> !node.isUp());
    run.sim.runFor(ofSeconds(3)); // until it has been removed
  }
}
