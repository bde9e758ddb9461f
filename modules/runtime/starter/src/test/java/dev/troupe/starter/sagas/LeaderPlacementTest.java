package dev.troupe.starter.sagas;

import static dev.troupe.starter.sagas.Payments.LEADER;
import static dev.troupe.starter.sagas.Payments.SPREAD;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sagas with {@code troupe.saga.placement = leader}. */
@Tag("slow")
@Tag("sweep")
class LeaderPlacementTest {
  /** Leaves most pivots waiting for a permit. */
  private static final String FEW_PERMITS = "troupe.saga.concurrency = 4";

  @SimulationTest(seeds = 12)
  void electionsDuringOpenCallsRepeatNoCallAndParkNoSaga(long seed) {
    var random = new Random(seed);
    try (var app = new Payments(seed, LEADER + FEW_PERMITS, "n1", "n2", "n3")) {
      app.chargeTime = it -> ofMillis(10 + random.nextInt(it % 4 == 0 ? 20_000 : 1_000));
      for (int round = 0; round < 10; round++) {
        app.start(12);
        var node = app.sim.nodes().get(round % 3);
        app.elect(0, node.id().name());
        app.sim.runFor(ofMillis(2_000 + random.nextInt(8_000)));
        if (random.nextInt(3) == 0) {
          node.pause();
          app.sim.runFor(ofMillis(2_500));
          node.resume();
        }
      }
      app.assertEachRanOnce();
      assertThat(app.ledger.stream().map(Payments.Call::node).distinct()).hasSizeGreaterThan(1);
    }
  }

  @Test
  void moveWaitsForAStalledJournalToStoreThatPivotsWereNotCalled() {
    try (var app = new Payments(1, LEADER + FEW_PERMITS, "n1", "n2", "n3")) {
      app.settleOn("n1");
      app.chargeTime = it -> ofSeconds(it < 4 ? 60 : 1);
      app.start(30);
      app.elect(0, "n2");
      var fast = app.sim.runFor(ofSeconds(2)).node("n1").disk().settings();
      app.sim
          .nodes()
          .forEach(it -> it.disk().settings(fast.withForce(Latency.fixed(ofSeconds(7)))));
      app.sim.after(ofSeconds(1), () -> app.sim.nodes().forEach(it -> it.disk().settings(fast)));
      app.start(1);
      app.assertEachRanOnce();
    }
  }

  @Test
  void shardFollowsOnlyALeaderThatLasts() {
    try (var app = new Payments(1, LEADER, "n1", "n2", "n3")) {
      app.settleOn("n1");
      for (int round = 0; round < 8; round++) {
        app.elect(0, round % 2 == 0 ? "n2" : "n3");
        app.sim.runFor(ofSeconds(1));
        assertThat(app.callers()).containsExactly("n1");
      }
      app.sim.runFor(ofSeconds(4));
      assertThat(app.callers()).containsExactly("n3");
      assertThat(
              app.shop.each(
                  0,
                  4,
                  (system, it) ->
                      Sagas.history(app.sagas(system), RequestKey.of("payment:p" + it))))
          .noneMatch(List::isEmpty);
    }
  }

  @Test
  void shardStaysIfTheLeaderRunsNoSagas() {
    try (var app = new Payments(1, LEADER, "n1", "n2")) {
      app.settleOn("n2");
      app.settleOn("n3");
      assertThat(app.callers()).containsExactly("n2");
      app.sim.node("n2").crash();
      app.sim.runFor(ofSeconds(40));
      assertThat(app.callers()).containsExactly("n1");
    }
  }

  @Test
  void shardFollowsTheGroupThatHasItAfterASplit() {
    try (var app = new Payments(1, LEADER, "n1", "n2", "n3")) {
      app.callers();
      app.shop.restartAfter(ofSeconds(1), "troupe.cluster-journal.groups = 4");
      app.host("n1", "n2", "n3");
      int own =
          app.shop
              .await(
                  it -> JournalRuntime.in(it).ask("saga|saga-payment-0", new RowRequests.Probe()))
              .share()
              .group();
      assertThat(own).isPositive();
      for (String leader : List.of("n2", "n1")) {
        IntStream.range(0, 4).forEach(it -> app.elect(it, it == own ? leader : "n3"));
        app.sim.runFor(ofSeconds(10));
        assertThat(app.callers()).containsExactly(leader);
      }
    }
  }

  @Test
  void nodeThatShutsDownHandsOverTheShardBeforeItsCallsEnd() {
    try (var app = new Payments(1, LEADER, "n1", "n2", "n3")) {
      app.settleOn("n2");
      app.chargeTime = it -> ofSeconds(it < 4 ? 30 : 1);
      app.start(4);
      app.sim.runFor(ofSeconds(1)).node("n2").stop();
      app.sim.runFor(ofSeconds(10));
      assertThat(app.callers()).isNotEmpty().doesNotContain("n2");
      app.assertEachRanOnce();
    }
  }

  @Test
  void singleShardHasTheLimitsOfAllShardsAndTheCallsOfAllNodes() {
    try (var app = new Payments(1, LEADER + "troupe.saga.max-running = 15", "n1", "n2", "n3")) {
      app.chargeTime = it -> ofSeconds(60);
      app.start(16 * 15);
      app.sim.runFor(ofSeconds(1));
      assertThat(app.calls("charge")).hasSize(3 * 64);
      assertThatThrownBy(() -> app.start(1)).hasMessageContaining("max-running");
    }
  }

  @Test
  void rollingDeploysSwitchThePlacementBothWays() {
    try (var app = new Payments(1, LEADER + FEW_PERMITS, "n1", "n2", "n3")) {
      app.chargeTime = it -> ofSeconds(4);
      deploy(app, SPREAD);
      assertThat(app.callers()).hasSize(3);
      deploy(app, LEADER);
      app.settleOn("n2");
      assertThat(app.callers()).containsExactly("n2");
      app.assertEachRanOnce();
    }
  }

  private static void deploy(Payments app, String placement) {
    for (var node : app.sim.nodes()) {
      app.start(30);
      node.stop();
      app.sim.eventually(ofMinutes(2), "the node has stopped", () -> !node.isUp());
      node.configure(placement);
      node.restart();
      app.shop.awaitCluster();
      app.host(node.id().name());
    }
  }

  @Test
  void existingShardsStaySpreadWhileARollbackIsPossible() {
    try (var app = new Payments(1, Shop.LEVEL + 4, "n1", "n2", "n3")) {
      app.shop.restartAfter(ofSeconds(1), LEADER);
      app.host("n1", "n2", "n3");
      assertThat(app.callers()).hasSize(3);
    }
  }
}
