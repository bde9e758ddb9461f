package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.management.endpoints.CoordinationEndpoints;
import dev.troupe.node.Roles.Starter;
import dev.troupe.replication.Replication;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.partition.Plan;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The role {@code store}: {@link Replication}, which holds replicas, coordinates requests and
 * stores hints.
 *
 * @param start creates the node's store
 * @param plan chooses the partitions to move when nodes join or leave
 */
public record StoreRole(Start start, Plan plan) implements Roles.Role {

  /** The prefix of the keys in the group {@code coordination} that hold the ring. */
  public static final String RING = CoordinationEndpoints.RING;

  /** The role with the real store. */
  public static final StoreRole STANDARD = new StoreRole(Parts::store);

  /** Creates the role with another store, such as a naive twin. */
  public StoreRole(Start start) {
    this(start, Plan::fewestMoves);
  }

  /** Creates a node's store. */
  @FunctionalInterface
  public interface Start {
    Behavior<Store.Command> create(Parts parts);
  }

  /**
   * Everything that a store is created from.
   *
   * @param health whether this node runs heartbeats
   */
  public record Parts(
      NodeContext node,
      StoreSettings settings,
      HintsSettings hints,
      AntiEntropySettings antiEntropy,
      Sharing sharing,
      boolean health,
      Plugins plugins) {

    /** Returns these parts with another node context. */
    public Parts on(NodeContext other) {
      return new Parts(other, settings, hints, antiEntropy, sharing, health, plugins);
    }

    /** Creates the real store. */
    public Behavior<Store.Command> store() {
      return HintedStore.create(node, settings, hints, antiEntropy, sharing, health, plugins);
    }
  }

  /** Returns whether nodes can join and leave the ring. */
  public static boolean isAgreed(Config config) {
    return new Keys(config).choice("troupe.store.ring", "fixed", "agreed").equals("agreed");
  }

  @Override
  public Starter prepare(NodeId id, Config config) {
    var store = StoreSettings.from(config);
    boolean isAgreed = isAgreed(config);
    if (!isAgreed && !store.ring().nodes().contains(id)) {
      throw SettingsException.of(
          config,
          "troupe.store.nodes",
          "a node with the role store must be listed: add this node's id, " + id);
    }
    var hints = HintsSettings.from(config);
    var antiEntropy = AntiEntropySettings.from(config);
    boolean beats = !config.getStringList("troupe.heartbeat.nodes").isEmpty();
    return (node, spawner) -> {
      var sharing =
          isAgreed
              ? Sharing.agreed(new AgreedRing(spawner.system()), plan)
              : Sharing.fixed(store.ring().directory());
      Function<Plugins, Behavior<Store.Command>> on =
          plugins ->
              start.create(new Parts(node, store, hints, antiEntropy, sharing, beats, plugins));
      Optional<Behavior<Store.Command>> elsewhere =
          StoreJournal.unlessEmbedded(spawner.system(), on);
      if (!isAgreed && equals(STANDARD) && elsewhere.isEmpty()) {
        spawner.start(Replication::get);
        return;
      }
      var behavior = elsewhere.orElseGet(() -> on.apply(Plugins.EMBEDDED));
      if (isAgreed) { // The extension supports only a fixed ring.
        spawner.spawn(behavior, "store");
        spawner.spawn(VoteHandover.create(node), "vote-handover");
      } else {
        spawner.replacing("node-local-store", behavior).start(Replication::get);
      }
    };
  }
}
