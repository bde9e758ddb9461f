package dev.troupe.simulation.example.bank;

import dev.troupe.core.Wire;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A sharded, event-sourced application for the examples of deployments. */
public final class Bank {

  /** Accounts run on the nodes with the role {@code bank}; other nodes only send requests. */
  public static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      pekko.cluster.roles = [bank]
      """;

  private static final EntityTypeKey<Deposit> ACCOUNT =
      EntityTypeKey.create(Deposit.class, "account");

  record Deposit(int cents, ActorRef<Balance> replyTo) implements Wire {}

  record Credited(int cents) implements Wire {}

  public record Balance(int cents) implements Wire {}

  private Bank() {}

  public static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          var accounts = Entity.of(ACCOUNT, entity -> new Account(entity.getEntityId()));
          ClusterSharding.get(context.getSystem()).init(accounts.withRole("bank"));
          return Behaviors.empty();
        });
  }

  public static CompletionStage<Balance> deposit(ActorSystem<?> system, String account) {
    return ClusterSharding.get(system)
        .entityRefFor(ACCOUNT, account)
        .ask(replyTo -> new Deposit(1, replyTo), Duration.ofSeconds(3));
  }

  private static final class Account extends EventSourcedBehavior<Deposit, Credited, Integer> {

    Account(String id) {
      super(PersistenceId.of("account", id));
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Deposit, Credited, Integer> commandHandler() {
      return (cents, deposit) ->
          Effect()
              .persist(new Credited(deposit.cents()))
              .thenReply(deposit.replyTo(), Balance::new);
    }

    @Override
    public EventHandler<Integer, Credited> eventHandler() {
      return (cents, credited) -> cents + credited.cents();
    }
  }
}
