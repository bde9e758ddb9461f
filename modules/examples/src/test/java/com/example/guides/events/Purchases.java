package com.example.guides.events;

import com.example.shop.Order;
import dev.troupe.core.Wire;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The purchases of one customer. */
final class Purchases extends EventSourcedBehavior<Purchases.Buy, Purchases.Sold, Purchases.State> {
  static final EntityTypeKey<Buy> KEY = EntityTypeKey.create(Buy.class, "purchases");

  record Buy(Order order, ActorRef<Done> replyTo) implements Wire {}

  record Sold(String order, String customer, String item, long cents) implements Wire {}

  record State(Set<String> orders) implements Wire {}

  Purchases(String customer) {
    super(PersistenceId.of(KEY.name(), customer));
  }

  @Override
  public State emptyState() {
    return new State(Set.of());
  }

  @Override
  public CommandHandler<Buy, Sold, State> commandHandler() {
    return (state, buy) -> {
      Order order = buy.order();
      if (state.orders().contains(order.id())) { // a retry after a lost reply
        return Effect().reply(buy.replyTo(), Done.done());
      }
      return Effect()
          .persist(new Sold(order.id(), order.customer(), order.item(), order.cents()))
          .thenReply(buy.replyTo(), after -> Done.done());
    };
  }

  @Override
  public EventHandler<State, Sold> eventHandler() {
    return (state, sold) -> {
      var orders = new HashSet<>(state.orders());
      orders.add(sold.order());
      return new State(orders);
    };
  }

  @Override
  public Set<String> tagsFor(Sold event) {
    return Set.of("sales");
  }
}
