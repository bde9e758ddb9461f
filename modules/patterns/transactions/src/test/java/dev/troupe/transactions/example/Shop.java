package dev.troupe.transactions.example;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.outbox.Outbox;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.japi.function.Procedure2;

/** Examples of the {@link Transactions} extension. */
final class Shop {

  private Shop() {}

  record Order(String id, String customer, String item, int quantity, long cents) {}

  static Sagas<Order> sagas(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, Order.class).deadline(Duration.ofMinutes(5));
    flow.step(Step.of("stock", "reserve").undoneBy("release"));
    flow.step(Step.of("orders", "confirm")).asPivot(); // cannot be compensated
    return Transactions.get(system).sagas(flow);
  }

  static CompletionStage<SagaStatus> place(ActorSystem<?> system, Order order) {
    var orders = sagas(system);
    return orders.run(order.id(), order, Duration.ofMinutes(2)).thenApply(Saga.Standing::status);
  }

  static SagaParticipant<Order, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", Order.class, Integer.class)
        .statePer(Order::item, 100)
        .action("reserve", (left, order) -> take(left, order.quantity()))
        .compensation("release", (left, order) -> left + order.quantity())
        .start();
  }

  static int take(int left, int quantity) {
    if (quantity > left) {
      throw new RejectedException("only " + left + " left");
    }
    return left - quantity;
  }

  /** Starts the sharded entities, and the participant that confirms an order at its entity. */
  static void orders(ActorSystem<?> system) {
    var sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(OrderEntity.KEY, entity -> OrderEntity.create(entity.getEntityId())));
    Function<Order, CompletionStage<?>> confirm =
        order ->
            sharding
                .entityRefFor(OrderEntity.KEY, order.id())
                .<Boolean>ask(it -> new OrderEntity.Confirm(order, it), Duration.ofSeconds(2))
                .thenAccept(Shop::requireAccepted);
    Transactions.get(system).service("orders", Order.class, (call, order) -> confirm.apply(order));
  }

  private static void requireAccepted(boolean isAccepted) {
    if (!isAccepted) {
      throw RejectedException.conclusive("the order has no price");
    }
  }

  static Outbox receipts(ActorSystem<?> system, Procedure2<String, Sold> mail) {
    return Transactions.get(system)
        .outbox("receipts", Sold.class)
        .tag("sales")
        .handle((message, sold) -> mail.apply(message.uniqueId(), sold));
  }

  static ReadModel sales(ActorSystem<?> system, DataSource database) {
    var view = Transactions.get(system).view("sales"); // of the events with the tag "sales"
    view.create("CREATE TABLE sales (customer VARCHAR(100), cents BIGINT)");
    view.on(Sold.class, "INSERT INTO sales VALUES (?, ?)", s -> List.of(s.customer(), s.cents()));
    return view.start(database);
  }
}
