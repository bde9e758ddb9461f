package com.example.market;

import dev.troupe.core.Wire;
import java.util.List;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced account. It applies each entry once, and no debit after its refund. */
final class Account extends EventSourcedBehavior<Account.Command, Account.Entry, Account.Entries> {
  static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "account");
  static final String TAG = "entries";

  enum Kind {
    DEPOSIT,
    DEBIT,
    REFUND,
    CREDIT
  }

  sealed interface Command extends Wire {}

  record Post(Entry entry, ActorRef<Done> replyTo) implements Command {}

  record Read(ActorRef<Entries> replyTo) implements Command {}

  record Entry(String account, Kind kind, long id) implements Wire {}

  record Entries(List<Entry> all) implements Wire {}

  Account(String name) {
    super(PersistenceId.of(KEY.name(), name));
  }

  @Override
  public Entries emptyState() {
    return new Entries(List.of());
  }

  @Override
  public CommandHandler<Command, Entry, Entries> commandHandler() {
    return (entries, command) ->
        switch (command) {
          case Read(var replyTo) -> Effect().reply(replyTo, entries);
          case Post(var entry, var replyTo) -> {
            var refund = new Entry(entry.account, Kind.REFUND, entry.id);
            yield entries.all.contains(entry) || entries.all.contains(refund)
                ? Effect().reply(replyTo, Done.done())
                : Effect().persist(entry).thenReply(replyTo, after -> Done.done());
          }
        };
  }

  @Override
  public EventHandler<Entries, Entry> eventHandler() {
    return (entries, entry) -> new Entries(Immutables.plus(entries.all, entry));
  }

  @Override
  public Set<String> tagsFor(Entry entry) {
    return Set.of(TAG);
  }
}
