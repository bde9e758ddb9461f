package com.example.bank;

import dev.troupe.core.Wire;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** One account. With {@code bank.reply-early = on} it has a bug, for a scenario to find. */
public final class Account
    extends EventSourcedBehavior<Account.Command, Account.Deposited, Account.Statement> {
  static final EntityTypeKey<Command> KEY = EntityTypeKey.create(Command.class, "account");

  public sealed interface Command extends Wire {}

  public record Deposit(String id, ActorRef<Confirmed> replyTo) implements Command {}

  public record Read(ActorRef<Statement> replyTo) implements Command {}

  public record Confirmed(String id) implements Wire {}

  public record Deposited(String id) implements Wire {}

  public record Statement(List<String> deposits) implements Wire {}

  private final boolean repliesEarly;

  Account(String name, boolean repliesEarly) {
    super(
        PersistenceId.of(KEY.name(), name),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
    this.repliesEarly = repliesEarly;
  }

  @Override
  public Statement emptyState() {
    return new Statement(List.of());
  }

  @Override
  public CommandHandler<Command, Deposited, Statement> commandHandler() {
    return (state, command) ->
        switch (command) {
          case Read(var replyTo) -> Effect().reply(replyTo, state);
          case Deposit(var id, var replyTo) when state.deposits().contains(id) ->
              Effect().reply(replyTo, new Confirmed(id));
          case Deposit(var id, var replyTo) when repliesEarly -> {
            replyTo.tell(new Confirmed(id)); // The bug: the deposit is not stored yet.
            yield Effect().persist(new Deposited(id));
          }
          case Deposit(var id, var replyTo) ->
              Effect().persist(new Deposited(id)).thenReply(replyTo, stored -> new Confirmed(id));
        };
  }

  @Override
  public EventHandler<Statement, Deposited> eventHandler() {
    return (state, event) ->
        new Statement(Stream.concat(state.deposits().stream(), Stream.of(event.id())).toList());
  }
}
