package dev.troupe.simulation;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.pekko.NodeNames;
import dev.troupe.simulation.pekko.SystemConfig;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/** The nodes of a run, their addresses, and the settings that depend on which nodes exist. */
final class NodeRegistry {

  private final Simulation simulation;
  private final Config common;
  private final boolean isCluster;
  private final NodeNames names;
  private final Map<NodeId, SimulatedNode> byId = new LinkedHashMap<>(); // also removed ones
  private final Map<String, SimulatedNode> byHost = new HashMap<>(); // never iterated
  private List<SimulatedNode> present = List.of();
  private List<String> seedHosts;

  /** Creates the builder's nodes, without starting them. */
  NodeRegistry(Simulation simulation, SimulationBuilder settings) {
    this.simulation = simulation;
    var ids = settings.guardians.keySet();
    common =
        SystemConfig.of(
            settings.config,
            settings.application,
            ids.stream().map(NodeNames::systemName).toList());
    isCluster = SystemConfig.isCluster(common);
    seedHosts = isCluster() ? SystemConfig.seedHosts(common) : List.of();
    names = new NodeNames(common);
    ids.forEach(id -> names.add(id, settings.clients.contains(id.name())));
    settings.guardians.forEach(this::create);
    settings.nodeConfigs.forEach(it -> byId.get(it.getKey()).configure(it.getValue()));
    present = List.copyOf(byId.values());
    names.apply(common, ids.iterator().next()); // rejects bad settings before any node starts
  }

  private SimulatedNode create(NodeId id, Function<NodeContext, Behavior<?>> guardian) {
    if (byHost.containsKey(NodeNames.systemName(id))) {
      throw new IllegalArgumentException(
          "the id %s equals another node's id, or differs from it only in punctuation: rename one of them"
              .formatted(id));
    }
    var node = new SimulatedNode(simulation, id, guardian, common);
    byId.put(id, node);
    byHost.put(node.systemName(), node);
    return node;
  }

  /** Adds a node, without starting it. */
  SimulatedNode add(NodeId id, Function<NodeContext, Behavior<?>> guardian) {
    var node = create(id, guardian);
    names.add(id, false);
    simulation.network().add(id);
    changed();
    return node;
  }

  /** Gives a node a host name that no node has had. */
  String newHost(SimulatedNode node) {
    for (int number = 2; ; number++) {
      String host = NodeNames.systemName(node.id()) + "-at" + number;
      if (byHost.putIfAbsent(host, node) == null) {
        return host;
      }
    }
  }

  /** Seed nodes that the simulation has chosen follow the nodes, as service discovery would. */
  void changed() {
    present = byId.values().stream().filter(node -> !node.isRemoved()).toList();
    if (isCluster()) {
      var hosts = present.stream().map(SimulatedNode::systemName).toList();
      var settings = simulation.settings();
      seedHosts =
          SystemConfig.seedHosts(SystemConfig.of(settings.config, settings.application, hosts));
      if (settings.application.isPresent()) { // It names its seed nodes by their first hosts.
        seedHosts = seedHosts.stream().map(this::currentHost).toList();
      }
    }
  }

  private String currentHost(String host) {
    SimulatedNode node = byHost.get(host);
    return node == null ? host : node.systemName();
  }

  /** Returns the settings with which a node starts, given its own. */
  Config settingsOf(NodeId id, Config own) {
    boolean hasAnyMoved = byHost.size() > byId.size();
    // Formation can no longer derive the addresses from the names.
    if (hasAnyMoved && own.getBoolean("troupe.cluster.formation") && seedHosts.isEmpty()) {
      var hosts = present.stream().map(SimulatedNode::systemName).toList();
      return names.apply(SystemConfig.withSeeds(own, hosts), id);
    }
    boolean followsSeeds =
        isCluster()
            && !seedHosts.equals(SystemConfig.seedHosts(common))
            && SystemConfig.seedHosts(own).equals(SystemConfig.seedHosts(common));
    return names.apply(followsSeeds ? SystemConfig.withSeeds(own, seedHosts) : own, id);
  }

  /**
   * Returns what a node has instead of {@link #common} if its main method passes a configuration.
   */
  Config insteadOfCommon(Config ofMain) {
    var hosts = present.stream().map(SimulatedNode::systemName).toList();
    Config own = SystemConfig.ofMain(simulation.settings().config, ofMain, hosts);
    if (SystemConfig.isCluster(own) != isCluster) {
      simulation
          .loop()
          .fail(
              "a main method sets another pekko.actor.provider than the test, which must know before any node starts whether they form a cluster: add config(\"pekko.actor.provider = %s\")"
                  .formatted(isCluster ? "local" : "cluster"),
              null);
      throw simulation.loop().problem();
    }
    simulation.context().sharedState().database().useFor(own);
    return names.withoutOwnName(own);
  }

  Config common() {
    return common;
  }

  boolean isCluster() {
    return isCluster;
  }

  List<String> seedHosts() {
    return seedHosts;
  }

  /** Returns the nodes that have not been removed. */
  List<SimulatedNode> present() {
    return present;
  }

  /** Returns the present nodes that are not clients. */
  List<SimulatedNode> servers() {
    return present.stream().filter(node -> !isClient(node)).toList();
  }

  boolean isClient(SimulatedNode node) {
    return simulation.settings().clients.contains(node.id().name());
  }

  /** Returns the node, also if it has been removed, or {@code null}. */
  SimulatedNode withId(NodeId id) {
    return byId.get(id);
  }

  /** Returns the node that has or had this host name, or {@code null}. */
  SimulatedNode atHost(String host) {
    return byHost.get(host);
  }
}
