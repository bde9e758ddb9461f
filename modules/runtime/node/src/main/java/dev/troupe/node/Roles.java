package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.consensus.paxos.PaxosKeeper;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.core.TroupeVersion;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.membership.Membership;
import dev.troupe.membership.emergent.EmergentKeeper;
import dev.troupe.membership.gossip.Gossip;
import dev.troupe.membership.gossip.GossipKeeper;
import dev.troupe.membership.gossip.GossipSettings;
import dev.troupe.membership.gossip.Profile;
import dev.troupe.membership.health.Health;
import dev.troupe.membership.health.HealthState;
import dev.troupe.membership.heartbeat.Heartbeat;
import dev.troupe.membership.heartbeat.HeartbeatKeeper;
import dev.troupe.membership.heartbeat.HeartbeatSettings;
import dev.troupe.node.endpoints.GossipEndpoints;
import dev.troupe.node.gossip.MembershipTrace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * What a node can host, both per role and regardless of its roles.
 *
 * @param byName the available roles
 * @param health the failure detector for heartbeats, if they are enabled
 * @param member the gossip member, if gossip is enabled
 */
public record Roles(SortedMap<String, Role> byName, Health.Start health, Member member) {

  /**
   * Reads a role's settings before the node starts, so that an invalid setting prevents the start.
   */
  @FunctionalInterface
  public interface Role {
    /**
     * @throws SettingsException if a setting is invalid; it names the key
     */
    Starter prepare(NodeId node, Config config);
  }

  /** Spawns the protocols of a role. */
  @FunctionalInterface
  public interface Starter {
    void start(NodeContext node, Spawner spawner);
  }

  /** Creates a node's gossip member. */
  @FunctionalInterface
  public interface Member {
    Behavior<Gossip.Command> create(NodeContext node, GossipSettings settings, Profile profile);

    /** Adjusts the settings before the node starts. */
    default GossipSettings settings(NodeId node, GossipSettings read) {
      return read;
    }
  }

  public Roles {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
  }

  /** Returns the node's own roles, and those of each installed {@link Application}. */
  public static Roles standard() {
    var roles = new TreeMap<String, Role>();
    roles.put("store", StoreRole.STANDARD);
    roles.put("registers", RegistersRole.STANDARD);
    roles.put("coordination", CoordinationRole.STANDARD);
    roles.put("decrees", decrees(UnaryOperator.identity()));
    roles.put("watcher", Roles::nothing);
    roles.put("member", Roles::nothing);
    Application.installed().forEach(application -> roles.putAll(application.roles()));
    return new Roles(roles, HealthState::new, GossipKeeper::persistent);
  }

  /**
   * Returns the role {@code decrees}, which runs one Paxos instance per name, with adjusted
   * settings.
   */
  public static Role decrees(UnaryOperator<PaxosSettings> adjust) {
    return (id, config) -> {
      var settings = adjust.apply(PaxosSettings.from(config));
      return (node, spawner) -> spawner.spawn(PaxosKeeper.create(node, settings), "decrees");
    };
  }

  /** Returns these roles with one that has no settings to check. */
  public Roles starting(String name, Starter starter) {
    return with(name, (id, config) -> starter);
  }

  /** Returns these roles with one added or replaced. */
  public Roles with(String name, Role role) {
    return with(Map.of(name, role));
  }

  /** Returns these roles with several added or replaced. */
  public Roles with(Map<String, Role> roles) {
    var more = new TreeMap<>(byName);
    more.putAll(roles);
    return new Roles(more, health, member);
  }

  /** Returns these roles with another failure detector for heartbeats. */
  public Roles withDetector(Health.Start other) {
    return new Roles(byName, other, member);
  }

  /** Returns these roles with another gossip member. */
  public Roles gossiping(Member other) {
    return new Roles(byName, health, other);
  }

  /**
   * Prepares everything that a node hosts.
   *
   * @param roles the node's roles, which must all exist
   * @throws SettingsException if a setting is invalid; it names the key
   */
  public List<Starter> starters(NodeId id, List<String> roles, Config config) {
    var starters = new ArrayList<Starter>();
    roles.forEach(name -> starters.add(byName.get(name).prepare(id, config)));
    if (roles.contains("store") && !roles.contains("coordination") && StoreRole.isAgreed(config)) {
      starters.add(CoordinationRole.STANDARD.prepare(id, config));
    }
    // Every node hosts the rest, regardless of its roles.
    membership(id, roles, config).ifPresent(starters::add);
    Application.installed().forEach(it -> starters.addAll(it.prepare(id, roles, config)));
    return starters;
  }

  /** Prepares {@link Membership}, with actors that describe this node or are naive twins. */
  private Optional<Starter> membership(NodeId id, List<String> roles, Config config) {
    var actors = new TreeMap<String, Function<NodeContext, Behavior<?>>>();
    if (!config.getStringList("troupe.heartbeat.nodes").isEmpty()) {
      actors.put(Heartbeat.KEY.name(), heartbeat(id, roles, config));
    }
    if (!config.getStringList("troupe.gossip.contacts").isEmpty()) {
      var settings = member.settings(id, GossipSettings.from(config));
      var profile = new Profile(roles, TroupeVersion.NUMBER, 0, List.of());
      actors.put(Gossip.KEY.name(), node -> member.create(node, settings, profile));
    }
    Starter starter =
        (node, spawner) -> {
          var replacements = new TreeMap<String, Behavior<?>>();
          actors.forEach((name, actor) -> replacements.put(name, actor.apply(node)));
          new Spawner(spawner.guardian(), replacements).start(Membership::get);
          if (actors.containsKey(Gossip.KEY.name())) {
            follow(Membership.get(spawner.system()).gossip(), node, spawner);
          }
        };
    return Optional.of(starter).filter(any -> !actors.isEmpty());
  }

  /** The node's start time is its incarnation. */
  private Function<NodeContext, Behavior<?>> heartbeat(
      NodeId id, List<String> roles, Config config) {
    var settings = HeartbeatSettings.from(config);
    if (!settings.nodes().contains(id)) {
      throw SettingsException.of(
          config,
          "troupe.heartbeat.nodes",
          "every node that sends heartbeats must be listed: add this node's id, " + id);
    }
    var about = new Heartbeat.Metadata(0, String.join(" ", roles), TroupeVersion.NUMBER);
    return node ->
        HeartbeatKeeper.create(
            node, settings, Math.max(1, node.wall().now().toEpochMilli()), about, health);
  }

  /** Traces the members and the emergent leader. */
  public static void follow(
      ActorRef<Gossip.Command> gossip, NodeContext node, Troupe.Parent spawner) {
    var leader = spawner.spawn(EmergentKeeper.create(node, gossip), "emergent");
    node.discovery().announce(GossipEndpoints.EMERGENT, leader);
    gossip.tell(
        new Gossip.Subscribe(spawner.spawn(MembershipTrace.create(node), "membership-trace")));
  }

  private static Starter nothing(NodeId id, Config config) {
    return (node, spawner) -> {};
  }
}
