package com.example.shop;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * A customer's account: an ordinary sharded, event-sourced entity. {@link Wire} only selects
 * Pekko's Jackson serializer.
 */
final class Customer
    extends EventSourcedBehavior<Customer.Charge, Customer.Charged, Customer.Account> {

  static final EntityTypeKey<Charge> KEY = EntityTypeKey.create(Charge.class, "customer");
  static final long CREDIT_CENTS = 1000;

  /** The reply says whether the order is paid. */
  record Charge(Order order, ActorRef<Boolean> replyTo) implements Wire {}

  record Charged(String order, String customer, long cents) implements Wire {}

  record Account(long spentCents, List<String> paidOrders) implements Wire {}

  Customer(String name) {
    super(PersistenceId.of(KEY.name(), name));
  }

  @Override
  public Account emptyState() {
    return new Account(0, List.of());
  }

  @Override
  public CommandHandler<Charge, Charged, Account> commandHandler() {
    return (account, charge) -> {
      Order order = charge.order();
      if (account.paidOrders().contains(order.id())) { // a retry after a lost reply
        return Effect().reply(charge.replyTo(), true);
      }
      if (account.spentCents() + order.cents() > CREDIT_CENTS) {
        return Effect().reply(charge.replyTo(), false);
      }
      return Effect()
          .persist(new Charged(order.id(), order.customer(), order.cents()))
          .thenReply(charge.replyTo(), after -> true);
    };
  }

  @Override
  public EventHandler<Account, Charged> eventHandler() {
    return (account, charged) ->
        new Account(
            account.spentCents() + charged.cents(),
            Stream.concat(account.paidOrders().stream(), Stream.of(charged.order())).toList());
  }

  /** The outbox and the view read the events with this tag. */
  @Override
  public Set<String> tagsFor(Charged event) {
    return Set.of("sales");
  }
}
