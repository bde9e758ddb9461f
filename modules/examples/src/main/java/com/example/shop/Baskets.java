package com.example.shop;

import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.List;

/** An order with several lines. Its customer is reminded twice to confirm it. */
public final class Baskets {

  public record Basket(String id, List<Order> lines) {}

  public static final Signal<Boolean> CONFIRMED = new Signal<>("confirmed", Boolean.class);

  private Baskets() {}

  public static SagaFlow<Basket> flow(int version, Cards cards, Mailer mailer) {
    var flow = new SagaFlow<>("basket", version, Basket.class);
    flow.step(Step.of("stock", "reserve").undoneBy("release"))
        .forEach(Order.class, it -> it.data().lines());
    var confirmed = flow.awaitOptional(CONFIRMED, Duration.ofDays(3)).leavingNothing();
    flow.step("remind", it -> mailer.send(it.idempotencyKey(), "Confirm " + it.data().id()))
        .onlyIf(it -> it.find(confirmed).isEmpty() && it.round() < 3)
        .leavingNothing();
    flow.repeatFrom(confirmed, it -> it.find(confirmed).isEmpty() && it.round() < 3);
    flow.check("is confirmed", it -> it.find(confirmed).orElse(false));
    flow.step(
            "charge",
            String.class,
            it -> cards.charge(it.idempotencyKey(), it.element(Order.class).cents()))
        .forEach(Order.class, it -> it.data().lines())
        .reversedBy((it, paid) -> cards.refund(it.idempotencyKey(), paid));
    flow.step("ship", it -> mailer.send(it.idempotencyKey(), "Ship " + it.data().id())).asPivot();
    return flow;
  }
}
