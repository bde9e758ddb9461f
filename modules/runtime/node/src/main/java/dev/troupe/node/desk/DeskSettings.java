package dev.troupe.node.desk;

import com.typesafe.config.Config;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.node.StoreRole;
import dev.troupe.node.accounts.Accounts;
import dev.troupe.node.invoicing.Invoicing;
import dev.troupe.node.mailing.Mailing;
import dev.troupe.node.orders.ShopSettings;
import dev.troupe.node.registers.Registers;
import dev.troupe.node.registers.RegistersSettings;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that a node's endpoint handlers need.
 *
 * @param groups the Raft groups that this node belongs to, by name
 * @param store empty if this cluster has no store
 * @param ringChanges whether nodes can join and leave the store's ring
 * @param sharesRing whether this node can be part of that ring
 * @param paxos the Paxos timeout; empty if this node does not run Paxos
 * @param beats whether heartbeats are enabled
 * @param gossips whether gossip is enabled
 */
public record DeskSettings(
    SortedMap<String, ReplicatedLogSettings> groups,
    ShopSettings shop,
    RegistersSettings registers,
    CoordinationSettings coordination,
    Accounts accounts,
    TwoPhaseSettings twoPhase,
    Optional<StoreSettings> store,
    boolean ringChanges,
    boolean sharesRing,
    Optional<Duration> paxos,
    boolean beats,
    boolean gossips) {

  /** The group of each role that has one. */
  private static final Map<String, String> GROUPS =
      new TreeMap<>(
          Map.of(
              "accounts",
              TwoPhase.GROUP,
              "contender",
              Invoicing.GROUP,
              "coordination",
              Coordination.GROUP,
              "ledger",
              Ledger.GROUP,
              "mailer",
              Mailing.GROUP,
              "registers",
              Registers.GROUP));

  public DeskSettings {
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static DeskSettings from(Config config) {
    return from(config, config.getStringList("troupe.node.roles"));
  }

  /**
   * Reads the settings for a node with these roles.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static DeskSettings from(Config config, List<String> roles) {
    var groups = new TreeMap<String, ReplicatedLogSettings>();
    for (String role : roles) {
      if (GROUPS.containsKey(role)) {
        String group = GROUPS.get(role);
        groups.put(group, ReplicatedLogSettings.from(config, group));
      }
    }
    return new DeskSettings(
        groups,
        ShopSettings.from(config),
        RegistersSettings.from(config),
        CoordinationSettings.from(config),
        Accounts.from(config),
        TwoPhaseSettings.from(config),
        names(config, "troupe.store.nodes")
            ? Optional.of(StoreSettings.from(config))
            : Optional.empty(),
        StoreRole.isAgreed(config),
        roles.contains("store") && StoreRole.isAgreed(config),
        roles.contains("decrees")
            ? Optional.of(PaxosSettings.from(config).patience())
            : Optional.empty(),
        names(config, "troupe.heartbeat.nodes"),
        names(config, "troupe.gossip.contacts"));
  }

  private static boolean names(Config config, String key) {
    return !RenamedSettings.apply(config).getStringList(key).isEmpty();
  }

  /** Returns the store's nodes; empty if there is no store. */
  List<NodeId> homes() {
    return store.map(it -> it.ring().nodes()).orElse(List.of());
  }

  /** Returns the request timeout of the ledger's group. */
  Duration ledgerPatience() {
    var ledger = groups.get(Ledger.GROUP);
    return ledger == null ? Duration.ZERO : ledger.waiting().patience();
  }
}
