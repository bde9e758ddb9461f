package dev.troupe.transactions.example;

import dev.troupe.core.Wire;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An order, which is confirmed at most once. */
final class OrderEntity extends EventSourcedBehavior<OrderEntity.Confirm, Sold, Boolean> {

  static final EntityTypeKey<Confirm> KEY = EntityTypeKey.create(Confirm.class, "order");

  record Confirm(Shop.Order order, ActorRef<Boolean> replyTo) implements Wire {}

  private final String journal;

  static Behavior<Confirm> create(String id) {
    return new OrderEntity(id, "");
  }

  /**
   * @param journal empty for the default journal
   */
  OrderEntity(String id, String journal) {
    super(PersistenceId.of("order", id));
    this.journal = journal;
  }

  @Override
  public String journalPluginId() {
    return journal;
  }

  @Override
  public Boolean emptyState() {
    return false;
  }

  @Override
  public CommandHandler<Confirm, Sold, Boolean> commandHandler() {
    return (isConfirmed, confirm) ->
        isConfirmed || confirm.order().cents() <= 0
            ? Effect().reply(confirm.replyTo(), isConfirmed)
            : Effect()
                .persist(new Sold(confirm.order().customer(), confirm.order().cents()))
                .thenReply(confirm.replyTo(), now -> now);
  }

  @Override
  public EventHandler<Boolean, Sold> eventHandler() {
    return (before, sold) -> true;
  }

  @Override
  public Set<String> tagsFor(Sold event) {
    return Set.of("sales");
  }
}
