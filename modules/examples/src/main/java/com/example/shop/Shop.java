package com.example.shop;

import com.example.shop.Customer.Charged;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/** The shop. Every node creates one, and each can serve every request. */
final class Shop {

  static final int INITIAL_STOCK = 100;

  private final ClusterSharding sharding;
  private final SagaParticipant<Order, Integer> stock;
  private final Sagas<Order> orders;
  private final ReadModel sales;

  Shop(ActorSystem<?> system, DataSource database, Mailer mailer) {
    sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(Customer.KEY, entity -> new Customer(entity.getEntityId())));

    var transactions = Transactions.get(system);
    stock =
        transactions
            .participant("stock", Order.class, Integer.class)
            .statePer(Order::item, INITIAL_STOCK)
            .action("reserve", Shop::reserve)
            .compensation("release", (left, order) -> left + order.quantity())
            .start();
    transactions.service("payments", Order.class, (call, order) -> charge(order));
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step(Step.of("stock", "reserve").undoneBy("release"));
    flow.step(Step.of("payments", "charge")).asPivot();
    orders = transactions.sagas(flow);

    transactions
        .outbox("receipts", Charged.class)
        .tag("sales")
        .handle((message, it) -> mailer.send(message.uniqueId(), "Receipt for " + it.order()));

    sales =
        transactions
            .view("sales")
            .create("CREATE TABLE sales (customer VARCHAR(40), cents BIGINT)")
            .on(
                Charged.class,
                "INSERT INTO sales VALUES (?, ?)",
                it -> List.of(it.customer(), it.cents()))
            .startOnThisNode(database);

    Consensus.get(system).runOnLeader("reports", lease -> reporter(lease.token()));
  }

  /** Places an order. A retry with the same id returns the same outcome, on any node. */
  CompletionStage<Saga.Standing> place(Order order) {
    return orders.run(order.id(), order, Duration.ofSeconds(15));
  }

  CompletionStage<Optional<Saga.Standing>> find(String order) {
    return orders.find(order);
  }

  CompletionStage<Integer> inStock(String item) {
    return stock.state(item);
  }

  /** Reads this node's view, which lags slightly behind the events. */
  CompletionStage<Long> revenueCents() {
    return sales.query(
        (connection, generation) -> {
          try (var query = connection.createStatement();
              var rows = query.executeQuery("SELECT SUM(cents) FROM sales")) {
            rows.next();
            return rows.getLong(1);
          }
        });
  }

  private static int reserve(int left, Order order) {
    if (order.quantity() > left) {
      throw new RejectedException("only " + left + " left");
    }
    return left - order.quantity();
  }

  /** A rejection compensates the saga. After a timeout the outcome is unknown, so it retries. */
  private CompletionStage<?> charge(Order order) {
    return sharding
        .entityRefFor(Customer.KEY, order.customer())
        .<Boolean>ask(replyTo -> new Customer.Charge(order, replyTo), Duration.ofSeconds(2))
        .thenAccept(
            isPaid -> {
              if (!isPaid) {
                // Conclusive: the customer recognizes a paid order, and credit never rises.
                throw RejectedException.conclusive(order.customer() + " has too little credit");
              }
            });
  }

  /** Runs on one node at a time. A job that writes somewhere would send the token along. */
  private Behavior<String> reporter(long token) {
    return Behaviors.setup(
        context -> {
          var log = context.getSystem().log();
          log.info("This node now writes the reports, with fencing token {}", token);
          return Behaviors.withTimers(
              timers -> {
                timers.startTimerWithFixedDelay("report", Duration.ofMinutes(1));
                return Behaviors.receiveMessage(
                    report -> {
                      revenueCents().thenAccept(cents -> log.info("Revenue: {} cents", cents));
                      return Behaviors.same();
                    });
              });
        });
  }
}
