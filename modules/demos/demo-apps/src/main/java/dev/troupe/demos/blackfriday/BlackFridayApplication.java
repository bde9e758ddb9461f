package dev.troupe.demos.blackfriday;

import com.typesafe.config.Config;
import dev.troupe.core.extension.Handles;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.Application;
import dev.troupe.node.Roles;
import dev.troupe.node.endpoints.EndpointGroup;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;

/** Adds the shop's routes to a node, and the role that starts the shop on {@code troupe node}. */
public final class BlackFridayApplication implements Application {

  /** The role of the shop's nodes. It follows the role {@code store}. */
  public static final String ROLE = "black-friday";

  private static final String DATABASE = "troupe.payments.database";

  /** Makes this node's routes under {@code /carts} serve the shop, and returns the shop. */
  public static Shop serve(ActorSystem<?> system, Shop shop) {
    return Handles.register(system, ROLE, shop);
  }

  @Override
  public Map<String, Roles.Role> roles() {
    return Map.of(ROLE, (id, config) -> starter(config));
  }

  private static Roles.Starter starter(Config config) {
    if (!config.getString(DATABASE).startsWith("jdbc:")) {
      throw SettingsException.of(
          config,
          DATABASE,
          "the role black-friday needs a database that all nodes share: start it with 'troupe up --black-friday'");
    }
    return (node, spawner) ->
        spawner.start(
            system ->
                serve(
                    system,
                    new Shop(system, new Providers(config.getString(DATABASE), node.trace()))));
  }

  @Override
  public List<EndpointGroup<?>> endpoints() {
    return List.of(EndpointGroup.small(CartEndpoints.ENDPOINTS, CartEndpoints::new));
  }
}
