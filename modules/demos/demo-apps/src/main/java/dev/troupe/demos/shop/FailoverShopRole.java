package dev.troupe.demos.shop;

import com.typesafe.config.Config;
import dev.troupe.core.live.ClusterDiscovery;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.Guardian;
import dev.troupe.node.Roles;
import dev.troupe.node.Roles.Starter;
import dev.troupe.node.orders.OrdersSettings;
import dev.troupe.node.orders.ShopSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;

/**
 * The role {@code shop}: the whole shop. Each owner is a logical name that runs on one of the nodes
 * with this role, and fails over to another.
 *
 * @param parts the shop's other roles, by name
 */
public record FailoverShopRole(SortedMap<String, Roles.Role> parts) implements Roles.Role {

  static final String NAME = "shop";
  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  @Override
  public Starter prepare(NodeId id, Config config) {
    if (config.getString(JOURNAL).equals("troupe.journal")) {
      throw SettingsException.of(
          config,
          JOURNAL,
          "the role shop needs a journal that all nodes share: use troupe.cluster-journal or a database plugin");
    }
    var owners = owners(config);
    return (node, spawner) -> spawner.spawn(withFailover(node, owners), NAME);
  }

  /**
   * Returns what each owner hosts.
   *
   * @throws SettingsException if a setting is invalid; it names the key
   */
  private SortedMap<NodeId, List<Starter>> owners(Config config) {
    var orders = OrdersSettings.from(config);
    if (orders.choreographed()) {
      throw SettingsException.of(
          config,
          "troupe.orders.choreographed",
          "the role shop supports only orchestrated orders: set it to false, or give the nodes the roles orders, stock, payments and shipping");
    }
    var owners = new TreeMap<NodeId, List<Starter>>();
    orders.owners().forEach(owner -> add("orders", owner, config, owners));
    ShopSettings.from(config).services().forEach((name, owner) -> add(name, owner, config, owners));
    return owners;
  }

  private void add(
      String part, NodeId owner, Config config, SortedMap<NodeId, List<Starter>> owners) {
    owners
        .computeIfAbsent(owner, first -> new ArrayList<>())
        .add(parts.get(part).prepare(owner, config));
  }

  private static Behavior<Void> withFailover(
      NodeContext node, SortedMap<NodeId, List<Starter>> owners) {
    var names = List.copyOf(owners.keySet());
    return Behaviors.setup(
        context -> {
          var system = context.getSystem();
          ShardedDaemonProcess.get(system)
              .init(
                  Void.class,
                  NAME,
                  names.size(),
                  number -> owner(node, names.get(number), owners.get(names.get(number))),
                  ShardedDaemonProcessSettings.create(system).withRole(NAME),
                  Optional.empty());
          return Behaviors.empty();
        });
  }

  /** Runs an owner on this node. It stops if any of its actors stops, and is then restarted. */
  private static Behavior<Void> owner(NodeContext node, NodeId name, List<Starter> hosted) {
    return Behaviors.setup(
        context -> {
          var owner =
              new LiveNode(
                  name,
                  node.monotonic(),
                  node.wall(),
                  new ClusterDiscovery(context.getSystem(), name),
                  node.trace());
          node.trace().emit("home-opened", "home", name);
          return Guardian.create(
              owner,
              hosted,
              (protocol, cause) ->
                  node.trace().emit("home-closed", "home", name, "cause", protocol + ": " + cause));
        });
  }
}
