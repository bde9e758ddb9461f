package dev.troupe.demos.blackfriday;

import com.typesafe.config.Config;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.endpoints.EndpointGroup;
import java.util.List;
import java.util.Map;

/** Registers the shop with a node. */
public final class BlackFridayApplication implements Application {

  /** The role of the shop's nodes. It follows the role {@code store}. */
  public static final String ROLE = "black-friday";

  @Override
  public Map<String, Roles.Role> roles() {
    return Map.of(ROLE, (id, config) -> starter(config));
  }

  private static Roles.Starter starter(Config config) {
    if (!config.getString(Providers.DATABASE).startsWith("jdbc:")) {
      throw SettingsException.of(
          config,
          Providers.DATABASE,
          "the role black-friday needs a database that all nodes share: start it with 'troupe up --black-friday'");
    }
    return (node, spawner) ->
        spawner.start(
            system ->
                Handles.register(
                    system, ROLE, new Shop(system, new Providers(config, node.trace()))));
  }

  @Override
  public List<EndpointGroup<?>> endpoints() {
    return List.of(EndpointGroup.small(CartEndpoints.ENDPOINTS, CartEndpoints::new));
  }
}
