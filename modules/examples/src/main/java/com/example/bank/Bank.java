package com.example.bank;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/** The bank on one node. Its accounts are spread over the cluster, and every node reaches all. */
public final class Bank {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final ClusterSharding sharding;

  public Bank(ActorSystem<?> system) {
    boolean repliesEarly = system.settings().config().getBoolean("bank.reply-early");
    sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(Account.KEY, it -> new Account(it.getEntityId(), repliesEarly)));
  }

  /** Books a deposit once, however often it is sent with this id. */
  public CompletionStage<Account.Confirmed> deposit(String account, String id) {
    return sharding
        .entityRefFor(Account.KEY, account)
        .ask(replyTo -> new Account.Deposit(id, replyTo), TIMEOUT);
  }

  public CompletionStage<Account.Statement> statement(String account) {
    return sharding.entityRefFor(Account.KEY, account).ask(Account.Read::new, TIMEOUT);
  }
}
