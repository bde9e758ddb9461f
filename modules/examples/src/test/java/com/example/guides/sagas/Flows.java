package com.example.guides.sagas;

import com.example.guides.Parcels;
import com.example.shop.Cards;
import com.example.shop.Mailer;
import com.example.shop.Order;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** One flow for each further feature. */
final class Flows {

  static final Signal<String> PAID = new Signal<>("paid", String.class);
  static final Signal<Boolean> CANCELED = new Signal<>("canceled", Boolean.class);

  static SagaFlow<Order> prepaid(Cards cards, Parcels parcels) {
    var flow = new SagaFlow<>("prepaid-order", 1, Order.class);
    flow.await(PAID, Duration.ofDays(3))
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    return flow;
  }

  static SagaFlow<Order> announced(Parcels parcels, Mailer mailer) {
    var flow = new SagaFlow<>("announced-order", 1, Order.class);
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    var receipt = flow.step("receipt", it -> mailer.send(it.idempotencyKey(), "Thank you"));
    var notice = flow.step("notice", it -> mailer.send(it.idempotencyKey(), "It is on its way"));
    flow.together(receipt, notice);
    return flow;
  }

  record Basket(List<Order> lines) {}

  static SagaFlow<Basket> basket(Cards cards) {
    var flow = new SagaFlow<>("basket", 1, Basket.class);
    flow.step(
            "charge",
            String.class,
            it -> cards.charge(it.idempotencyKey(), it.element(Order.class).cents()))
        .forEach(Order.class, it -> it.data().lines())
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    return flow;
  }

  static SagaFlow<Order> subscription(Cards cards) {
    var flow = new SagaFlow<>("subscription", 1, Order.class);
    var canceled = flow.awaitOptional(CANCELED, Duration.ofDays(30)).leavingNothing();
    flow.step("renew", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .onlyIf(it -> it.find(canceled).isEmpty())
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    flow.repeatFrom(canceled, it -> it.find(canceled).isEmpty());
    return flow;
  }

  static SagaParticipant<Order, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", Order.class, Integer.class)
        .statePer(Order::item, 100)
        .action(
            "reserve",
            (left, order) -> {
              if (order.quantity() > left) {
                throw new RejectedException("only " + left + " left");
              }
              return left - order.quantity();
            })
        .compensation("release", (left, order) -> left + order.quantity())
        .start();
  }

  static SagaFlow<Order> stocked(Parcels parcels) {
    var flow = new SagaFlow<>("stocked-order", 1, Order.class);
    flow.step(Step.of("stock", "reserve").undoneBy("release"));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    return flow;
  }
}
