package com.example.conformance;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.IdempotentReceiver;
import dev.troupe.core.idempotent.Keyed;
import dev.troupe.core.idempotent.Keyed.Refusal;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.idempotent.SessionSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A sharded entity that books every sale, and has no deduplication of its own. */
final class Account extends EventSourcedBehavior<Account.Sell, Account.Sold, Ids> {
  private static final EntityTypeKey<Sell> KEY = EntityTypeKey.create(Sell.class, "account");

  /**
   * @param id empty to only read the account
   */
  record Sell(RequestKey key, String id, ActorRef<Ids> replyTo) implements Keyed<Ids>, Wire {
    @Override
    public Sell withReplyTo(ActorRef<Ids> other) {
      return new Sell(key, id, other);
    }

    @Override
    public String content() {
      return id;
    }

    @Override
    public Ids refusal(Refusal reason) {
      return Ids.NONE;
    }
  }

  record Sold(String id) implements Wire {}

  private Account(String name) {
    super(PersistenceId.of("account", name));
  }

  /** Returns the service of one account. Its events have its name as their tag. */
  static Row.Service service(Host host, String name) {
    var sharding = ClusterSharding.get(host.system());
    var settings = new SessionSettings(Duration.ofHours(1), 100_000);
    sharding.init(
        Entity.of(
            KEY,
            it ->
                IdempotentReceiver.around(new Account(it.getEntityId()), Instant::now, settings)));
    var account = sharding.entityRefFor(KEY, name);
    Function<String, CompletionStage<Ids>> sell =
        id -> {
          var key = new RequestKey(id.isEmpty() ? UUID.randomUUID().toString() : id, 1);
          return account.ask(to -> new Sell(key, id, to), Host.TIMEOUT);
        };
    return new Row.Service(
        id -> sell.apply(id).thenCompose(first -> sell.apply(id)),
        ids -> sell.apply("").thenApply(Ids::all));
  }

  @Override
  public Ids emptyState() {
    return Ids.NONE;
  }

  @Override
  public CommandHandler<Sell, Sold, Ids> commandHandler() {
    return (sold, sell) ->
        sell.id().isEmpty()
            ? Effect().reply(sell.replyTo(), sold)
            : Effect().persist(new Sold(sell.id())).thenReply(sell.replyTo(), now -> Ids.NONE);
  }

  @Override
  public EventHandler<Ids, Sold> eventHandler() {
    return (sold, event) -> sold.plus(event.id());
  }

  @Override
  public Set<String> tagsFor(Sold event) {
    return Set.of(persistenceId().entityId());
  }
}
