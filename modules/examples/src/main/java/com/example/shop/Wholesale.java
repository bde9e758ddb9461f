package com.example.shop;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.FlowStep;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** Orders that are paid by card. A large one waits for an approval, and is refunded without it. */
final class Wholesale {

  record Receipt(String order, String payment) {}

  private static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  private final FlowStep<Order, Receipt> receipt;
  private final Sagas<Order> orders;

  Wholesale(ActorSystem<?> system, Cards cards, Mailer mailer) {
    var flow = new SagaFlow<>("wholesale", 1, Order.class);
    flow.step(Step.of("stock", "reserve").undoneBy("release"));
    var payment =
        flow.step(
                "charge", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
            .reversedBy((it, paid) -> cards.refund(it.idempotencyKey(), paid));
    var approval = flow.await(APPROVAL, Duration.ofDays(30)).leavingNothing();
    approval.onlyIf(it -> it.data().cents() > 2000);
    flow.check("approved", it -> it.find(approval).orElse(true));
    flow.step("ship", it -> mailer.send(it.idempotencyKey(), "Ship " + it.data().id())).asPivot();
    receipt = flow.returns(Receipt.class, it -> new Receipt(it.data().id(), it.get(payment)));
    orders = Transactions.get(system).sagas(flow);
  }

  CompletionStage<Done> place(Order order) {
    return orders.start(order.id(), order);
  }

  CompletionStage<Signal.Delivery> decide(String order, boolean isApproved) {
    return orders.signal(order, APPROVAL, isApproved);
  }

  CompletionStage<String> status(String order) {
    return orders.find(order).thenApply(saga -> saga.map(this::describe).orElse("no such order"));
  }

  private String describe(Saga.Standing saga) {
    return saga.status()
        + " "
        + orders.result(saga, receipt).map(Receipt::payment).orElse(saga.note());
  }
}
