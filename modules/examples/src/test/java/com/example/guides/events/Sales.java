package com.example.guides.events;

import com.example.guides.events.Purchases.Buy;
import com.example.guides.events.Purchases.Sold;
import com.example.shop.Mailer;
import com.example.shop.Order;
import dev.troupe.core.ask.Asks;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.cqrs.ReadModel;
import dev.troupe.transactions.cqrs.ViewBuilder;
import dev.troupe.transactions.outbox.Outbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Records sales, mails their receipts, and sums them in a table. */
final class Sales {
  private Sales() {}

  static ActorRef<ShardingEnvelope<Buy>> startEntities(ActorSystem<?> system) {
    var purchases = Entity.of(Purchases.KEY, it -> new Purchases(it.getEntityId()));
    return ClusterSharding.get(system).init(purchases);
  }

  static CompletionStage<Done> buy(
      ActorSystem<?> system, ActorRef<ShardingEnvelope<Buy>> entities, Order order) {
    return Asks.get(system)
        .ask(
            entities,
            replyTo -> new ShardingEnvelope<>(order.customer(), new Buy(order, replyTo)),
            Duration.ofSeconds(30));
  }

  static Outbox startReceipts(ActorSystem<?> system, Mailer mailer) {
    return Transactions.get(system)
        .outbox("receipts", Sold.class)
        .tag("sales")
        .handle((message, sold) -> mailer.send(message.uniqueId(), "Receipt for " + sold.order()));
  }

  static ViewBuilder firstVersion(ActorSystem<?> system) {
    return Transactions.get(system)
        .view("sales") // reads the events with the tag "sales"
        .create("CREATE TABLE sales (customer VARCHAR(40), cents BIGINT)")
        .on(
            Sold.class,
            "INSERT INTO sales VALUES (?, ?)",
            it -> List.of(it.customer(), it.cents()));
  }

  static ReadModel startView(ActorSystem<?> system, DataSource database) {
    return firstVersion(system).start(database);
  }

  static CompletionStage<Long> centsOf(ReadModel sales, String customer) {
    return sales.queryAfter(
        PersistenceId.of("purchases", customer),
        Long.MAX_VALUE, // all events that this entity has stored so far
        (connection, generation) -> {
          String sql = "SELECT SUM(cents) FROM sales WHERE customer = ?";
          try (var select = connection.prepareStatement(sql)) {
            select.setString(1, customer);
            var row = select.executeQuery();
            row.next();
            return row.getLong(1);
          }
        });
  }

  static ReadModel startSecondVersion(ActorSystem<?> system, DataSource database) {
    return Transactions.get(system)
        .view("sales")
        .version(2)
        .older(firstVersion(system))
        .create("CREATE TABLE sales (customer VARCHAR(40), item VARCHAR(40), cents BIGINT)")
        .on(
            Sold.class,
            "INSERT INTO sales VALUES (?, ?, ?)",
            it -> List.of(it.customer(), it.item(), it.cents()))
        .start(database);
  }
}
