package dev.troupe.demos.shop;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.orders.Catalog;
import dev.troupe.node.orders.HomesKeeper;
import dev.troupe.node.orders.OrderSaga;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.node.orders.Shipping;
import dev.troupe.node.orders.ShippingSettings;
import dev.troupe.node.orders.ShopSettings;
import dev.troupe.node.orders.Stock;
import dev.troupe.node.orders.report.PaymentsReport;
import dev.troupe.node.orders.service.Business;
import dev.troupe.node.orders.service.ServiceActor;
import dev.troupe.node.orders.service.ServiceSettings;
import dev.troupe.transactions.choreography.Ensemble;
import dev.troupe.transactions.outbox.Sink;
import dev.troupe.transactions.saga.SagaHomes;
import dev.troupe.transactions.saga.SagaOrchestrator;
import dev.troupe.transactions.saga.SagaSettings;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The roles of the shop. Each service runs on the node that the settings name as its owner, unless
 * the nodes have the {@linkplain FailoverShopRole role shop}.
 *
 * @param sinks decorates the sinks that deliver the events of a choreographed shop
 */
public record ShopRoles(UnaryOperator<Sink> sinks) {

  /** The roles with unmodified sinks. */
  public static final ShopRoles STANDARD = new ShopRoles(UnaryOperator.identity());

  /** Returns the shop's roles by name. */
  public Map<String, Roles.Role> byName() {
    var parts = new TreeMap<String, Roles.Role>();
    parts.put("orders", this::orders);
    parts.put("stock", this::stock);
    parts.put("payments", new PaymentsRole(this, PaymentsReport::create));
    parts.put("shipping", this::shipping);
    var all = new TreeMap<>(parts);
    all.put(FailoverShopRole.NAME, new FailoverShopRole(parts));
    return all;
  }

  public Starter orders(NodeId id, Config config) {
    var orders = OrdersSettings.from(config);
    if (!orders.owners().contains(id)) {
      throw SettingsException.of(
          RenamedSettings.apply(config),
          "troupe.orders.owners",
          "a node with the role orders must be an owner: add this node, " + id);
    }
    var sagas = SagaSettings.from(config);
    var definitions = OrderSaga.definitions(orders);
    var shop = ShopSettings.from(config);
    return (node, spawner) ->
        spawner.spawn(
            HomesKeeper.before(
                orders.choreographed()
                    ? ensemble(orders, sagas).owner(node)
                    : SagaOrchestrator.create(
                        node, sagas, definitions, new SagaHomes(orders.lists())),
                id,
                shop),
            "sagas");
  }

  private Ensemble ensemble(OrdersSettings orders, SagaSettings sagas) {
    return new Ensemble(OrderSaga.CHOREOGRAPHY, sagas, orders::owner, orders.timeout(), sinks);
  }

  /** Prepares the check of the recorded owners, for a node that takes no orders itself. */
  static Starter noOrders(NodeId id, Config config) {
    var shop = ShopSettings.from(config);
    return (node, spawner) -> spawner.spawn(HomesKeeper.create(id, shop), "shop-homes");
  }

  public Starter stock(NodeId id, Config config) {
    var catalog = Catalog.from(config);
    return service(id, config, () -> new Stock(catalog));
  }

  Starter shipping(NodeId id, Config config) {
    var settings = ShippingSettings.from(config);
    return service(id, config, () -> new Shipping(settings));
  }

  Starter service(NodeId id, Config config, Supplier<Business> business) {
    String name = business.get().name();
    NodeId owner = SagaSettings.from(config).home(name);
    if (!owner.equals(id)) {
      throw SettingsException.of(
          RenamedSettings.apply(config),
          "troupe.saga.owners." + name,
          "only one node can run the %s: remove that role from %s, or name that node here"
              .formatted(name, id));
    }
    var settings = ServiceSettings.from(config);
    var orders = OrdersSettings.from(config);
    return (node, spawner) -> {
      spawner.spawn(ServiceActor.create(node, settings, business), name);
      if (orders.choreographed()) {
        var ensemble = ensemble(orders, SagaSettings.from(config));
        spawner.spawn(ensemble.participant(node, name), name + "-events");
      }
    };
  }
}
