package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcDataSource;

/** Runs the unchanged shop, with its application.conf, on a simulated cluster. */
class ShopSimulationTest {

  private final Map<ActorSystem<?>, Shop> shops = new IdentityHashMap<>(); // all are equal
  private final Map<Order, SagaStatus> outcomes = new HashMap<>();
  private final Map<String, String> mails = new TreeMap<>();
  private final UUID run = UUID.randomUUID(); // a failing seed is run again, with new databases
  private int orders;

  @SimulationTest(seeds = 1)
  void ordersStockAndMoneyAgreeAfterEveryStage(long seed) {
    ClusterCheck.of(node -> shop(node.id().name()))
        .workload(List.of("anvil"), (system, item) -> shops.get(system).inStock(item))
        .afterEachStage(this::audit)
        .afterEachStage(this::placeOrders)
        .run(seed);
  }

  private Behavior<Void> shop(String node) {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:%s-%s;DB_CLOSE_DELAY=-1".formatted(node, run));
    Mailer mailer = mails::put;
    return Behaviors.setup(
        context -> {
          shops.put(context.getSystem(), new Shop(context.getSystem(), database, mailer));
          return Behaviors.empty();
        });
  }

  /** These run during the next stage. A new customer orders three times, and can afford two. */
  private void placeOrders(Simulation sim) {
    for (int i = 0; i < 3; i++, orders++) {
      var order = new Order("o" + orders, "customer" + orders / 3, "item" + orders / 3, 4);
      sim.after(Duration.ofSeconds(2 * i), () -> placeUntilAnswered(sim, order, 0));
    }
  }

  /** A client that retries at the next node, with the same order id. */
  private void placeUntilAnswered(Simulation sim, Order order, int attempt) {
    if (!outcomes.containsKey(order)) {
      call(sim.nodes().get(attempt % 3), shop -> shop.place(order))
          .thenAccept(saga -> outcomes.put(order, saga.status()));
      sim.after(Duration.ofSeconds(5), () -> placeUntilAnswered(sim, order, attempt + 1));
    }
  }

  private void audit(Simulation sim) {
    int customers = orders / 3;
    sim.eventually(Duration.ofMinutes(5), "all orders finish", () -> outcomes.size() == orders);
    assertEquals(2 * customers, Collections.frequency(outcomes.values(), SagaStatus.COMPLETED));
    sim.eventually(Duration.ofMinutes(2), "receipts are sent", () -> mails.size() == 2 * customers);
    awaitValue(sim, "revenue", customers * 800L, Shop::revenueCents);
    for (Order order : outcomes.keySet()) {
      awaitValue(sim, order.item(), Shop.INITIAL_STOCK - 8, it -> it.inStock(order.item()));
    }
  }

  /** Waits until every node returns the expected value. */
  private <T> void awaitValue(
      Simulation sim, String name, T expected, Function<Shop, CompletionStage<T>> query) {
    for (SimulatedNode node : sim.nodes()) {
      T value = null;
      for (int second = 0; second < 120 && !expected.equals(value); second++) {
        var reply = call(node, query);
        sim.runUntil(Duration.ofSeconds(1), () -> expected.equals(reply.getNow(null)));
        value = reply.getNow(null);
      }
      assertEquals(expected, value, name + " on " + node);
    }
  }

  /** The result never completes if the node is down or still starting, or the request fails. */
  private <T> CompletableFuture<T> call(
      SimulatedNode node, Function<Shop, CompletionStage<T>> request) {
    var reply = new CompletableFuture<T>();
    node.call(
        "request",
        system ->
            Optional.ofNullable(shops.get(system))
                .map(request)
                .ifPresent(it -> it.thenAccept(reply::complete)));
    return reply;
  }
}
