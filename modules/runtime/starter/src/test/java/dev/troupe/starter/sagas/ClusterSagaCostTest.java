package dev.troupe.starter.sagas;

import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.clusterjournal.JournalStatus;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The budget of a saga while many clients run them, as counts in the simulation. */
@Tag("slow")
@Tag("sweep")
class ClusterSagaCostTest {
  private static final int CLIENTS = 64;
  private static final double SAMPLE = 2_000;

  private int started;
  private int completed;
  private int messages;
  private int fsyncs;

  private static Sagas<Integer> sagas(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    for (String step : List.of("reserve", "charge", "ship")) {
      flow.run(step, it -> CompletableFuture.completedStage(step)).leavingNothing();
    }
    return Transactions.get(system).sagas(flow);
  }

  private void runClient(Sagas<Integer> sagas) {
    if (started < SAMPLE) {
      sagas
          .run(new UUID(0, started++).toString(), 0, ofMinutes(1))
          .thenAccept(
              saga -> {
                completed += saga.status() == COMPLETED ? 1 : 0;
                runClient(sagas);
              });
    }
  }

  private static long entries(Shop shop) {
    return shop.await(it -> JournalAdmin.get(it).status()).groups().stream()
        .mapToLong(JournalStatus.Group::commit)
        .sum();
  }

  @Test
  void sagasOnTheLeaderShareTheirMessagesEntriesAndFsyncs() {
    try (var shop = new Shop(1, 3, Payments.LEADER + "shop.closed = on")) {
      shop.sim.nodes().forEach(it -> it.call("host", ClusterSagaCostTest::sagas));
      shop.sim.runFor(ofSeconds(15));
      long before = entries(shop);
      shop.sim
          .trace()
          .listen(
              it -> {
                messages += it.kind().equals("arrived") ? 1 : 0;
                fsyncs += it.kind().equals("disk") && it.what().startsWith("force") ? 1 : 0;
              });
      for (int client = 0; client < CLIENTS; client++) {
        shop.sim.nodes().get(client % 3).call("client", it -> runClient(sagas(it)));
      }
      shop.sim
          .eventually(ofMinutes(1), "all sagas", () -> completed == SAMPLE)
          .trace()
          .listen(null);

      assertThat(messages / SAMPLE).as("remote messages").isPositive().isLessThanOrEqualTo(2);
      assertThat(fsyncs / SAMPLE).as("fsyncs").isPositive().isLessThanOrEqualTo(0.6);
      assertThat((entries(shop) - before) / SAMPLE)
          .as("entries")
          .isPositive()
          .isLessThanOrEqualTo(0.25);
    }
  }

  /**
   * A run that waits in a shard's queue needs a second request for its outcome, and leaves the
   * steps idle meanwhile.
   */
  @Test
  void manyClientsWithAmpleTimeNeedOneRequestForEachRun() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("charge", it -> Thread.sleep(200)).leavingNothing();
    try (var shop = new Shop(1, 1, "shop.closed = on")) {
      var sagas =
          shop.await(it -> CompletableFuture.completedStage(Transactions.get(it).sagas(flow)));
      shop.sim.runFor(ofSeconds(15));
      for (int client = 0; client < 300; client++) {
        shop.sim.node("n1").call("client", it -> runClient(sagas));
      }
      shop.sim.eventually(ofMinutes(1), "half of the sagas", () -> completed >= SAMPLE / 2);
      double runsLeft = SAMPLE - started;
      shop.sim
          .trace()
          .listen(
              it ->
                  messages +=
                      it.kind().equals("message") && it.what().endsWith("$ToShard") ? 1 : 0);
      shop.sim
          .eventually(ofMinutes(1), "all sagas", () -> completed == SAMPLE)
          .trace()
          .listen(null);

      assertThat(messages / runsLeft).as("requests").isBetween(1.0, 1.1);
    }
  }
}
