package com.example.shop;

import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** A free trial of 14 days, and then a monthly charge until a cancellation or a declined card. */
public final class Subscriptions {

  public record Subscription(String id, long cents, LocalDate start) {
    /** Returns when a payment is due. The first has the number 1. */
    public Instant dueAt(long payment) {
      return start.plusDays(14).plusMonths(payment - 1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }
  }

  public static final Signal<Boolean> CANCELLED = new Signal<>("cancelled", Boolean.class);

  private Subscriptions() {}

  public static SagaFlow<Subscription> flow(int version, Cards cards, Mailer mailer) {
    var flow = new SagaFlow<>("subscription", version, Subscription.class);
    var cancelled = flow.awaitOptionalUntil(CANCELLED, it -> it.data().dueAt(it.round()));
    cancelled.leavingNothing();
    flow.step("renew", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .onlyIf(it -> it.find(cancelled).isEmpty())
        .reversedBy((it, paid) -> cards.refund(it.idempotencyKey(), paid));
    flow.repeatFrom(cancelled, it -> it.find(cancelled).isEmpty());
    flow.step("end", it -> mailer.send(it.idempotencyKey(), "Goodbye " + it.data().id())).asPivot();
    return flow;
  }
}
