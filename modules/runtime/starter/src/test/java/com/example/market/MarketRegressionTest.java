package com.example.market;

import static java.time.Duration.ofMillis;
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
