package com.example.subscriptions;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** A subscription that charges every 30 days, until it is cancelled. */
public final class Subscriptions {
  public static final Signal<String> CANCELLED = new Signal<>("cancelled", String.class);

  private Subscriptions() {}

  public static Sagas<Long> start(ActorSystem<?> system, LongConsumer cards) {
    var flow = new SagaFlow<>("subscription", 1, Long.class);
    var cancelled = flow.awaitOptional(CANCELLED, Duration.ofDays(30));
    flow.step("renew", it -> cards.accept(it.data()))
        .onlyIf(it -> it.find(cancelled).isEmpty())
        .leavingNothing();
    flow.repeatFrom(cancelled, it -> it.find(cancelled).isEmpty());
    return Transactions.get(system).sagas(flow);
  }
}
