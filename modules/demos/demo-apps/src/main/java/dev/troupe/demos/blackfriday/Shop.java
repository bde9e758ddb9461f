package dev.troupe.demos.blackfriday;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** The shop on one node. Every node serves every cart and order. */
final class Shop {

  private static final Duration PACKING = Duration.ofSeconds(2);

  final Providers providers;
  private final ReplicatedStore<Cart> carts;
  private final Sagas<Order> checkouts;

  Shop(ActorSystem<?> system, Providers providers) {
    this.providers = providers;
    carts = Replication.get(system).store("carts", Cart.class);
    checkouts = Transactions.get(system).sagas(checkout(providers));
  }

  private static SagaFlow<Order> checkout(Providers providers) {
    var flow = new SagaFlow<>("checkout", 1, Order.class);
    flow.step("reserve", it -> providers.reserve(it.idempotencyKey(), it.data()))
        .compensatedBy((it, result) -> providers.release(it.idempotencyKey(), it.data()));
    flow.step("charge", it -> providers.charge(it.idempotencyKey(), it.data()))
        .compensatedBy((it, result) -> providers.refund(it.idempotencyKey(), it.data()));
    flow.sleep("pack", PACKING);
    flow.step("ship", it -> providers.ship(it.idempotencyKey(), it.data())).asPivot();
    return flow;
  }

  CompletionStage<Cart> cart(String name) {
    return carts.get(name).thenApply(read -> Cart.merge(read.values()));
  }

  CompletionStage<Done> add(String name, String item) {
    return carts.update(name, siblings -> Cart.merge(siblings).with(item));
  }

  /** Completes when the order is stored. A retry starts no second saga. */
  CompletionStage<Order> checkOut(String name, String address) {
    return cart(name)
        .thenCompose(
            cart -> {
              if (cart.items().isEmpty()) {
                throw new RejectedException("the cart '" + name + "' is empty: add an item first");
              }
              var order = new Order(name, cart.cents(), address);
              return checkouts.start(name, order).thenApply(started -> order);
            });
  }

  CompletionStage<Optional<SagaStatus>> status(String name) {
    return checkouts.find(name).thenApply(saga -> saga.map(Saga.Standing::status));
  }
}
