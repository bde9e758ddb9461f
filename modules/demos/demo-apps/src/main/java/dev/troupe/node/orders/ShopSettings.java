package dev.troupe.node.orders;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.saga.SagaSettings;
import java.util.SortedMap;

/**
 * The shop settings that every node needs, whatever its roles.
 *
 * @param services the owner node of each service
 */
public record ShopSettings(
    OrdersSettings orders, Catalog catalog, SortedMap<String, NodeId> services) {

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static ShopSettings from(Config config) {
    return new ShopSettings(
        OrdersSettings.from(config), Catalog.from(config), SagaSettings.from(config).homes());
  }
}
