package dev.troupe.core.example;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.IdempotentReceiver;
import dev.troupe.core.idempotent.Keyed;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced actor with no deduplication of its own. */
final class Account extends EventSourcedBehavior<Account.Charge, Account.Charged, Long> {

  record Charge(RequestKey key, long cents, ActorRef<String> replyTo) implements Keyed<String> {

    @Override
    public Charge withReplyTo(ActorRef<String> other) {
      return new Charge(key, cents, other);
    }

    @Override
    public String refusal(Refusal reason) {
      return "not charged now: " + reason;
    }
  }

  record Charged(long cents) implements Wire {}

  static Behavior<Account.Charge> create(String id) {
    var settings = new SessionSettings(Duration.ofHours(1), 100_000);
    return IdempotentReceiver.around(new Account(id), Instant::now, settings);
  }

  Account(String id) {
    super(PersistenceId.of("account", id));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Charge, Charged, Long> commandHandler() {
    return (total, charge) ->
        total + charge.cents() > 10_000
            ? Effect().reply(charge.replyTo(), "over the limit")
            : Effect()
                .persist(new Charged(charge.cents()))
                .thenReply(charge.replyTo(), now -> "charged, %d in all".formatted(now));
  }

  @Override
  public EventHandler<Long, Charged> eventHandler() {
    return (total, charged) -> total + charged.cents();
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(Integer.MAX_VALUE);
  }
}
