package dev.troupe.transactions.choreography;

import dev.troupe.core.idempotent.Keyed;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.outbox.Message;
import dev.troupe.transactions.outbox.Receipt;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** A message from another node's outbox, keyed so that the idempotent receiver deduplicates it. */
record EventDelivery(Message message, ActorRef<Receipt> replyTo) implements Keyed<Receipt> {

  static final Receipt UNREADABLE = new Refused("the payload is not a saga event");

  static EventDelivery of(Delivery delivery) {
    return new EventDelivery(delivery.message(), delivery.replyTo());
  }

  Optional<DomainEvent> event() {
    return DomainEvent.parse(message.payload());
  }

  @Override
  public RequestKey key() {
    return message.id();
  }

  @Override
  public EventDelivery withReplyTo(ActorRef<Receipt> other) {
    return new EventDelivery(message, other);
  }

  /** Messages of one key arrive in order, so one whose reply has expired was accepted. */
  @Override
  public Receipt refusal(Refusal why) {
    return why == Refusal.EXPIRED
        ? new Taken()
        : new Refused(why + ": raise troupe.saga.sessions.max-clients");
  }
}
