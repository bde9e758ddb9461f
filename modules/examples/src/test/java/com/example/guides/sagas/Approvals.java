package com.example.guides.sagas;

import com.example.guides.Parcels;
import com.example.shop.Cards;
import com.example.shop.Order;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.time.Duration;

final class Approvals {

  static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  static SagaFlow<Order> flow(Cards cards, Parcels parcels) {
    var flow = new SagaFlow<>("large-order", 1, Order.class);
    flow.step("charge", String.class, it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .reversedBy((it, payment) -> cards.refund(it.idempotencyKey(), payment));
    var approval =
        flow.await(APPROVAL, Duration.ofDays(30))
            .onlyIf(it -> it.data().cents() > 2000)
            .leavingNothing();
    flow.check("approved", it -> it.find(approval).orElse(true));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data())).asPivot();
    return flow;
  }
}
