package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.h2.jdbcx.JdbcDataSource;

/** Runs the unchanged shop, with its application.conf, on a simulated cluster. */
class ShopSimulationTest {

  private static final int ORDERS = 20;
  private static final int QUANTITY = 2;

  /** Each of the three customers can afford five orders. */
  private static final int AFFORDABLE = 15;

  private final Map<String, Shop> shops = new TreeMap<>();
  private final Map<String, SagaStatus> outcomes = new TreeMap<>();
  private final Map<String, String> mails = new TreeMap<>();
  private final UUID run = UUID.randomUUID(); // a failing seed is run again, with new databases
  private Simulation sim;

  @SimulationTest(seeds = 3, mustReach = "crash")
  void ordersStockAndMoneyAgreeAfterCrashesAndPartitions(long seed) {
    var world =
        Simulation.seeded(seed)
            .nodes(3, node -> shop(node.id().name()))
            .allowFailure(JournalFailureException.class) // an entity stops without a quorum
            .onExit((node, reason) -> node.restart());
    try (var started = world.start()) {
      sim = started;
      for (int i = 0; i < ORDERS; i++) {
        var order = new Order("o" + i, "customer" + i % 3, "anvil", QUANTITY);
        sim.after(Duration.ofSeconds(5 + i), () -> placeUntilAnswered(order, 0));
      }
      var faults = Nemesis.chaos().with(Fault.CRASH, Fault.PARTITION);
      sim.nemesis(faults.every(Duration.ofSeconds(10)).until(Duration.ofSeconds(25)));
      sim.runUntilFaultsEnd();

      sim.eventually(Duration.ofMinutes(5), "all orders finish", () -> outcomes.size() == ORDERS);
      assertEquals(
          AFFORDABLE, outcomes.values().stream().filter(SagaStatus.COMPLETED::equals).count());
      sim.eventually(Duration.ofMinutes(2), "receipts are sent", () -> mails.size() == AFFORDABLE);
      awaitValue("stock", Shop.INITIAL_STOCK - AFFORDABLE * QUANTITY, it -> it.inStock("anvil"));
      awaitValue("revenue", 3 * Customer.CREDIT_CENTS, Shop::revenueCents);
    }
  }

  private Behavior<Void> shop(String node) {
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:%s-%s;DB_CLOSE_DELAY=-1".formatted(node, run));
    Mailer mailer = (id, text) -> CompletableFuture.completedStage(mails.put(id, text));
    return Behaviors.setup(
        context -> {
          shops.put(node, new Shop(context.getSystem(), database, mailer));
          return Behaviors.empty();
        });
  }

  /** A client that retries at the next node, with the same order id. */
  private void placeUntilAnswered(Order order, int attempt) {
    if (!outcomes.containsKey(order.id())) {
      call(sim.nodes().get(attempt % 3), shop -> shop.place(order))
          .thenAccept(saga -> outcomes.put(order.id(), saga.status()));
      sim.after(Duration.ofSeconds(5), () -> placeUntilAnswered(order, attempt + 1));
    }
  }

  /** Waits until every node returns the expected value. */
  private <T> void awaitValue(String name, T expected, Function<Shop, CompletionStage<T>> query) {
    for (SimulatedNode node : sim.nodes()) {
      T value = null;
      for (int second = 0; second < 120 && !expected.equals(value); second++) {
        var reply = call(node, query);
        sim.runFor(Duration.ofSeconds(1));
        value = reply.getNow(null);
      }
      assertEquals(expected, value, name + " on " + node);
    }
  }

  /** The result never completes if the node is down or the request fails. */
  private <T> CompletableFuture<T> call(
      SimulatedNode node, Function<Shop, CompletionStage<T>> request) {
    var reply = new CompletableFuture<T>();
    node.call(
        "request",
        system -> request.apply(shops.get(node.id().name())).thenAccept(reply::complete));
    return reply;
  }
}
