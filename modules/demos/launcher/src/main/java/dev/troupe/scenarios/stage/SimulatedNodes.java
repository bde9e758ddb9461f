package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.management.api.Endpoints;
import dev.troupe.node.Guardian;
import dev.troupe.node.Roles;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.NodeEndpoints;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** What each node of one simulated run starts with. A script can change it between starts. */
final class SimulatedNodes {

  private record Prepared(NodeSpec spec, Config config, List<Roles.Starter> starters) {}

  private final Stage.Side side;
  private final Map<String, Prepared> nodes = new LinkedHashMap<>();
  private final Map<String, EndpointSettings> endpoints;

  SimulatedNodes(Stage.Side side, Config config, Map<String, EndpointSettings> endpoints) {
    this.side = side;
    this.endpoints = new TreeMap<>(endpoints);
    side.nodes().forEach(node -> nodes.put(node.id(), prepare(node, config)));
  }

  /** Returns each node's guardian, which has the settings that are current when it starts. */
  Map<String, Function<NodeContext, Behavior<?>>> guardians() {
    var guardians = new LinkedHashMap<String, Function<NodeContext, Behavior<?>>>();
    nodes.keySet().forEach(id -> guardians.put(id, this::guardian));
    return guardians;
  }

  /** A cluster member uses the receptionist to find services that move between nodes. */
  Endpoints endpoints(ActorSystem<?> system, NodeContext host) {
    boolean isMember =
        system.settings().config().getString("pekko.actor.provider").equals("cluster");
    return NodeEndpoints.of(
        system,
        isMember ? SimulatedMember.context(host, system) : host,
        endpoints.get(host.id().name()));
  }

  /**
   * Overrides settings of a node's roles and endpoints, from its next start on.
   *
   * @return the same changes in the form that a simulated actor system needs
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; nothing changes
   */
  Config reconfigure(String id, Config changes) {
    Prepared before = nodes.get(id);
    Prepared after = prepare(before.spec(), changes.withFallback(before.config()));
    endpoints.put(id, EndpointSettings.from(after.config(), after.spec().roles()));
    nodes.put(id, after);
    return SimulatedMember.journal(changes).withFallback(changes);
  }

  private Prepared prepare(NodeSpec node, Config config) {
    var starters = side.cast().roles().starters(new NodeId(node.id()), node.roles(), config);
    return new Prepared(node, config, starters);
  }

  private Behavior<?> guardian(NodeContext node) {
    return side.job().isInCluster()
        ? SimulatedMember.of(node, List.copyOf(nodes.keySet()), this::roles)
        : roles(node);
  }

  private Behavior<Void> roles(NodeContext node) {
    return Guardian.create(
        node,
        nodes.get(node.id().name()).starters(),
        (protocol, cause) ->
            node.trace()
                .emit("protocol-ended", "protocol", protocol, "cause", String.valueOf(cause)));
  }
}
