package dev.troupe.demos.blackfriday;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The shop on one node. Every node serves every cart and order. */
public final class Shop {

  private static final Duration PACKING = Duration.ofSeconds(2);

  private final Executor blocking;
  private final Providers providers;
  private final ReplicatedStore<Cart> carts;
  private final Sagas<Order> checkouts;

  public Shop(ActorSystem<?> system, Providers providers) {
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    this.providers = providers;
    carts = Replication.get(system).store("carts", Cart.class);
    checkouts = Transactions.get(system).sagas(checkout(providers));
  }

  private static SagaFlow<Order> checkout(Providers providers) {
    var flow = new SagaFlow<>("checkout", 1, Order.class);
    flow.step("reserve", it -> providers.reserve(it.idempotencyKey(), it.data()))
        .reversedBy((it, none) -> providers.release(it.idempotencyKey(), it.data()));
    flow.step("charge", it -> providers.charge(it.idempotencyKey(), it.data()))
        .reversedBy((it, none) -> providers.refund(it.idempotencyKey(), it.data()));
    flow.sleep("pack", PACKING);
    flow.step("ship", it -> providers.ship(it.idempotencyKey(), it.data())).asPivot();
    return flow;
  }

  public CompletionStage<Cart> cart(String name) {
    return carts.get(name).thenApply(read -> Cart.merge(read.values()));
  }

  public CompletionStage<Done> add(String name, String item) {
    return carts.update(name, siblings -> Cart.merge(siblings).with(item));
  }

  /** Completes when the order is stored. A retry starts no second saga. */
  public CompletionStage<Order> checkOut(String name, String address) {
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

  /**
   * What has become of a cart's checkout.
   *
   * @param state the saga's status, or {@code none} before the checkout
   * @param ledger what the providers have recorded
   */
  public record OrderStatus(String state, List<Providers.Entry> ledger) {}

  public CompletionStage<OrderStatus> order(String name) {
    return checkouts
        .find(name)
        .thenApply(saga -> saga.map(it -> it.status().name().toLowerCase(Locale.ROOT)))
        .thenApplyAsync(state -> new OrderStatus(state.orElse("none"), ledger(name)), blocking);
  }

  private List<Providers.Entry> ledger(String name) {
    try {
      return providers.ledger(name);
    } catch (SQLException e) {
      throw new IllegalStateException("the ledger cannot be read: " + e.getMessage(), e);
    }
  }
}
