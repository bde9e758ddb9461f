package dev.troupe.demos.shop;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.application.Orchestrators;
import dev.troupe.management.application.SagaEndpoints;
import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.endpoints.EndpointGroup;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.node.orders.ShopSettings;
import dev.troupe.node.orders.service.Service;
import dev.troupe.transactions.saga.Saga;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Registers the shop demo with a node. */
public final class ShopApplication implements Application {

  @Override
  public Map<String, Roles.Role> roles() {
    return ShopRoles.STANDARD.byName();
  }

  @Override
  public List<EndpointGroup<?>> endpoints() {
    return List.of(
        EndpointGroup.small(OrderEndpoints.ENDPOINTS, OrderEndpoints::new),
        EndpointGroup.small(
            SagaEndpoints.queries("/orders"),
            (system, node, it) -> new SagaEndpoints(system, node, sagaOwners(it.config()))),
        EndpointGroup.small(ServiceEndpoints.ENDPOINTS, ServiceEndpoints::new),
        EndpointGroup.small(PaymentsEndpoints.ENDPOINTS, PaymentsEndpoints::new));
  }

  @Override
  public List<Starter> prepare(NodeId id, List<String> roles, Config config) {
    boolean hasShop = !ShopSettings.from(config).orders().owners().isEmpty();
    return hasShop && !roles.contains("orders") && !roles.contains(FailoverShopRole.NAME)
        ? List.of(ShopRoles.noOrders(id, config))
        : List.of();
  }

  @Override
  public List<String> waitingFor(NodeContext node, EndpointSettings settings) {
    var shop = ShopSettings.from(settings.config());
    var missing = new ArrayList<String>();
    shop.orders().owners().stream()
        .filter(owner -> node.discovery().peers(Saga.KEY).find(owner).isEmpty())
        .forEach(owner -> missing.add("the orders on " + owner));
    if (settings.roles().contains(FailoverShopRole.NAME)) { // its services start one by one
      shop.services().entrySet().stream()
          .filter(
              it -> node.discovery().peers(Service.key(it.getKey())).find(it.getValue()).isEmpty())
          .forEach(it -> missing.add("the " + it.getKey()));
    }
    return missing;
  }

  @Override
  public Optional<Orchestrators.Owners> sagaOwners(Config config) {
    return Optional.of(OrdersSettings.from(config))
        .filter(it -> !it.owners().isEmpty())
        .map(it -> new Orchestrators.Owners(it.owners(), it::owner));
  }
}
