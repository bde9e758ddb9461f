package dev.troupe.transactions.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.example.Shop.Order;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.saga.SagaStatus;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example shop on a cluster that loses a node, and on one node without settings. */
class ShardedShopTest {

  private static final int ORDERS = 12;

  private final JdbcDataSource database = new JdbcDataSource();
  private final Map<String, Long> receipts = new TreeMap<>();
  private final Map<String, Outbox> outboxes = new TreeMap<>();
  private final Map<String, ReadModel> views = new TreeMap<>();
  private final List<String> senders = new ArrayList<>();
  private boolean rejectsReceipts = true;

  /** Every third order has no price, so its saga is compensated. */
  private static Order order(int number) {
    return new Order("o" + number, "ada", "anvil", 2, number % 3 == 0 ? 0 : number);
  }

  private Behavior<Void> application(String node) {
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          Shop.stock(system);
          Shop.orders(system);
          Shop.sagas(system);
          views.put(node, Shop.sales(system, database));
          outboxes.put(node, Shop.receipts(system, (id, sold) -> mail(node, id, sold.cents())));
          return Behaviors.empty();
        });
  }

  private void mail(String node, String id, long cents) {
    if (cents == 1 && rejectsReceipts) {
      throw new RejectedException("no such address");
    }
    senders.add(node);
    receipts.put(id, cents);
  }

  private static <T> Object call(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<T>> request) {
    var result = new ArrayList<CompletableFuture<T>>();
    sim.node(node)
        .call("request", system -> result.add(request.apply(system).toCompletableFuture()));
    sim.eventually(
        Duration.ofMinutes(3), "a reply", () -> !result.isEmpty() && result.getFirst().isDone());
    return result.getFirst().join();
  }

  @Tag("slow")
  @SimulationTest(seeds = 2)
  void shopSurvivesTheLossOfTheNodeThatRunsItsSingletons(long seed) throws SQLException {
    database.setURL("jdbc:h2:mem:shop" + seed);
    var world =
        Simulation.seeded(seed)
            .nodes(3, node -> application(node.id().name()))
            .config(
                """
                pekko.actor.provider = cluster
                pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
                pekko.cluster.split-brain-resolver.stable-after = 7s
                pekko.persistence.journal.plugin = troupe.cluster-journal
                pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
                troupe.voters = [n1, n2, n3]
                troupe.saga { shards = 2, snapshot-every = 10 }
                troupe.replicated-log { heartbeat-interval = 500ms, min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
                troupe.cluster-journal { nodes = [node-n1, node-n2, node-n3], groups = 1 }
                """)
            .allowFailure(JournalFailureException.class);
    try (var open = database.getConnection(); // the database lasts as long as this
        var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(1));
      assertThat(call(sim, "n2", it -> Shop.place(it, order(2)))).isEqualTo(SagaStatus.COMPLETED);
      sim.eventually(Duration.ofMinutes(1), "a receipt", () -> !senders.isEmpty());
      String lost = senders.getFirst();
      var others = List.of("n1", "n2", "n3").stream().filter(it -> !it.equals(lost)).toList();

      var outcomes = new ArrayList<String>();
      for (int i = 1; i <= ORDERS; i++) {
        for (String node : others) { // the same key on two nodes
          var order = order(i);
          sim.node(node)
              .call(
                  "order",
                  it ->
                      Shop.place(it, order)
                          .whenComplete(
                              (status, failure) -> outcomes.add(order.id() + status + failure)));
        }
      }
      sim.eventually(Duration.ofMinutes(1), "a saga has finished", () -> outcomes.size() > 2);
      assertThat(outcomes).hasSizeLessThan(2 * ORDERS);
      assertThat(senders).containsOnly(lost);
      sim.node(lost).crash();

      sim.eventually(Duration.ofMinutes(3), "all finish", () -> outcomes.size() == 2 * ORDERS);
      assertThat(outcomes.stream().distinct())
          .containsExactlyInAnyOrderElementsOf(
              IntStream.rangeClosed(1, ORDERS)
                  .mapToObj(i -> "o" + i + (i % 3 == 0 ? "COMPENSATED" : "COMPLETED") + null)
                  .toList());
      sim.eventually(Duration.ofMinutes(1), "receipts are sent", () -> receipts.size() == 7);
      sim.runFor(Duration.ofSeconds(5));
      for (String node : others) { // one of them is remote from the singletons
        var outbox = outboxes.get(node);
        assertThat(call(sim, node, it -> Shop.stock(it).state("anvil"))).isEqualTo(100 - 2 * 8);
        assertThat(call(sim, node, it -> outbox.status().thenApply(Outbox.Status::deadLetters)))
            .isEqualTo(1);
        assertThat(
                call(
                    sim,
                    node,
                    it -> outbox.deadLetters().thenApply(all -> all.getFirst().reason())))
            .isEqualTo("no such address");
        assertThat(call(sim, node, it -> outbox.retry("unknown"))).isEqualTo(false);
        assertThat(call(sim, node, it -> Sales.centsOf("ada", views.get(node)))).isEqualTo(48L);
        call(sim, node, it -> views.get(node).rebuild());
      }
      rejectsReceipts = false;
      String remote =
          others.stream().filter(it -> !it.equals(senders.getLast())).findFirst().orElseThrow();
      assertThat(call(sim, remote, it -> outboxes.get(remote).retryAll())).isEqualTo(1);
      sim.eventually(Duration.ofMinutes(1), "the dead letter is sent", () -> receipts.size() == 8);
      assertThat(senders.stream().distinct()).hasSize(2);
    }
  }

  @Test
  void shopRunsInALocalActorSystemWithoutAConfiguredJournal(@TempDir Path folder) throws Exception {
    var folders =
        Map.of(
            "troupe.journal.folder",
            folder + "/journal",
            "troupe.snapshot-store.folder",
            folder + "/snapshots");
    var config = ConfigFactory.parseMap(folders).withFallback(ConfigFactory.defaultReference());
    var system = ActorSystem.create(Behaviors.empty(), "shop", config);
    try {
      var entity =
          system.systemActorOf(new OrderEntity("o2", "troupe.journal"), "o2", Props.empty());
      var receipt = new CompletableFuture<Long>();
      Shop.receipts(system, (id, sold) -> receipt.complete(sold.cents()));
      var stock = Shop.stock(system);
      Transactions.get(system)
          .service(
              "orders",
              Order.class,
              (call, order) ->
                  Asks.get(system)
                      .<OrderEntity.Confirm, Boolean>ask(
                          entity,
                          it -> new OrderEntity.Confirm(order, it),
                          Duration.ofSeconds(30)));

      assertThat(Shop.place(system, order(2)).toCompletableFuture().join())
          .isEqualTo(SagaStatus.COMPLETED);
      assertThat(stock.state("anvil").toCompletableFuture().join()).isEqualTo(98);
      assertThat(receipt.get(1, TimeUnit.MINUTES)).isEqualTo(2);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
