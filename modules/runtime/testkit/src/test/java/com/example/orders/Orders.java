package com.example.orders;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;

/** A saga that charges a card and ships a parcel. */
final class Orders {
  record Order(long cents, String address) {}

  /** A payment provider, which performs each request once per key. */
  interface Cards {
    void charge(String key, long cents) throws IOException;

    void refund(String key, long cents) throws IOException;
  }

  interface Parcels {
    void ship(String key, String address) throws IOException;
  }

  private Orders() {}

  static Sagas<Order> sagas(ActorSystem<?> system, Cards cards, Parcels parcels) {
    var flow = new SagaFlow<>("order", 1, Order.class);
    flow.step("charge", it -> cards.charge(it.idempotencyKey(), it.data().cents()))
        .reversedBy((it, none) -> cards.refund(it.idempotencyKey(), it.data().cents()));
    flow.step("ship", it -> parcels.ship(it.idempotencyKey(), it.data().address())).asPivot();
    return Transactions.get(system).sagas(flow);
  }
}
