package dev.troupe.node.endpoints;

import com.typesafe.config.Config;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.management.ExtensionEndpoints;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.live.StartedActors;
import dev.troupe.node.Application;
import dev.troupe.node.StoreRole;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import dev.troupe.replication.store.StoreSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The settings that a node's endpoint handlers need.
 *
 * @param config the whole configuration, for the handlers of applications
 * @param groups the Raft groups that this node belongs to, by name
 * @param sharesRing whether this node can join and leave the store's ring
 * @param paxos the Paxos timeout; empty if this node does not run Paxos
 * @param beats whether heartbeats are enabled
 * @param gossips whether gossip is enabled
 */
public record EndpointSettings(
    Config config,
    List<String> roles,
    SortedMap<String, ReplicatedLogSettings> groups,
    RegistersSettings registers,
    ExtensionEndpoints extensions,
    boolean sharesRing,
    Optional<Duration> paxos,
    boolean beats,
    boolean gossips) {

  public EndpointSettings {
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static EndpointSettings from(Config config) {
    return from(config, config.getStringList("troupe.node.roles"));
  }

  /**
   * Reads the settings for a node with these roles.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static EndpointSettings from(Config config, List<String> roles) {
    var groupOfRole =
        new TreeMap<>(Map.of("coordination", Coordination.GROUP, "registers", Registers.GROUP));
    Application.installed().forEach(application -> groupOfRole.putAll(application.groups()));
    var groups = new TreeMap<String, ReplicatedLogSettings>();
    for (String role : roles) {
      if (groupOfRole.containsKey(role)) {
        String group = groupOfRole.get(role);
        groups.put(group, ReplicatedLogSettings.from(config, group));
      }
    }
    List<NodeId> replicas =
        names(config, "troupe.store.nodes") ? StoreSettings.from(config).ring().nodes() : List.of();
    return new EndpointSettings(
        config,
        List.copyOf(roles),
        groups,
        RegistersSettings.from(config),
        ExtensionEndpoints.from(config, replicas),
        StoreRole.isAgreed(config) && roles.contains("store"),
        roles.contains("decrees")
            ? Optional.of(PaxosSettings.from(config).patience())
            : Optional.empty(),
        names(config, "troupe.heartbeat.nodes"),
        names(config, "troupe.gossip.contacts"));
  }

  /** Reads the settings of a running node, whose application may use the voters for membership. */
  public static EndpointSettings of(ActorSystem<?> system) {
    var read = from(system.settings().config());
    var started = StartedActors.of(system);
    return new EndpointSettings(
        read.config,
        read.roles,
        read.groups,
        read.registers,
        read.extensions,
        read.sharesRing,
        read.paxos,
        read.beats || started.find(Heartbeat.KEY).isPresent(),
        read.gossips || started.find(Gossip.KEY).isPresent());
  }

  private static boolean names(Config config, String key) {
    return !RenamedSettings.apply(config).getStringList(key).isEmpty();
  }
}
