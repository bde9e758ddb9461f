package com.example.guides.firstsaga;

import com.example.guides.Parcels;
import com.example.shop.Cards;
import com.example.shop.Order;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import org.apache.pekko.actor.typed.ActorSystem;

final class Checkout {

  /** Call this on every node when it starts. */
  static Sagas<Order> register(ActorSystem<?> system, Cards cards, Parcels parcels) {
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step("charge", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    return Transactions.get(system).sagas(flow);
  }
}
