package dev.troupe.replication;

import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Ring;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * The Pekko extension for the Dynamo-style store. Get it on every node when the node starts,
 * because that starts the node's replicas. They always use its embedded journal. Thread-safe.
 *
 * <p>The replicas are on {@code troupe.store.nodes}, and other nodes only coordinate requests. In a
 * Pekko cluster you must set that list. It does not default to {@code troupe.voters}, because the
 * voters can change, and this extension's nodes cannot. A store on a single node keeps one replica
 * of each key, and cannot grow to three.
 */
@API(status = API.Status.STABLE)
public final class Replication implements Extension {

  private static final String NODES = "troupe.store.nodes";

  private static final PerSystem<Replication> INSTANCE = new PerSystem<>(Replication::new);

  final ActorSystem<?> system;
  private final ActorRef<Store.Command> store;
  private final Ring ring;
  private final Duration timeout;
  private final MonotonicClock clock;
  private final Deadline startup;
  final StoreCalls calls;

  /** Apart from the other calls, because their time includes that of the application's function. */
  final StoreCalls updates;

  private Replication(ActorSystem<?> system) {
    var troupe = Troupe.get(system);
    var given = system.settings().config();
    if (system.address().hasGlobalScope() && given.getStringList(NODES).isEmpty()) {
      throw SettingsException.of(
          given,
          NODES,
          "list the nodes of the store, the same on all nodes. Unlike troupe.voters, they can never change. If the store has data, list the voters of its first start");
    }
    var config = troupe.configWithVoters(NODES);
    if (!config.getString("troupe.store.ring").equals("fixed")) {
      throw SettingsException.of(config, "troupe.store.ring", "this extension needs a fixed ring");
    }
    if (config.getStringList(NODES).size() == 1) {
      config =
          config.withValue("troupe.store.replication-factor", ConfigValueFactory.fromAnyRef(1));
    }
    var settings = StoreSettings.from(config);
    boolean health = !config.getStringList("troupe.heartbeat.nodes").isEmpty();
    var behavior =
        HintedStore.create(
            troupe.node(),
            settings,
            HintsSettings.from(config),
            AntiEntropySettings.from(config),
            Sharing.fixed(settings.ring().directory()),
            health,
            Plugins.EMBEDDED);
    this.system = system;
    this.store = troupe.spawnEssential(behavior, "node-local-store");
    this.ring = settings.ring();
    this.updates = new StoreCalls(system, settings);
    this.calls = new StoreCalls(system, settings);
    this.timeout = settings.timeout().multipliedBy(2); // the coordinator's own comes first
    this.clock = troupe.node().monotonic();
    this.startup = Deadline.in(system, Duration.ofSeconds(10));
  }

  /** Returns the extension, and starts this node's part of the store on first use. */
  public static Replication get(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Returns the values under the key prefix {@code name/}, at level {@link Level#QUORUM}. */
  public <V> ReplicatedStore<V> store(String name, Class<V> values) {
    if (name.contains("/")) {
      throw new IllegalArgumentException("The store's name '" + name + "' must not contain '/'");
    }
    return new ReplicatedStore<>(this, name + "/", JsonValues.of(system, values), Level.QUORUM);
  }

  /** Returns this node's coordinator, for sessions and fenced writes. */
  public ActorRef<Store.Command> coordinator() {
    return store;
  }

  List<NodeId> replicas(String key) {
    return ring.replicas(ring.partition(key)).stream().sorted().toList();
  }

  <R> CompletionStage<R> ask(Function<ActorRef<R>, Store.Command> request) {
    return Asks.get(system).ask(store, request, timeout);
  }

  /** Retries during the first seconds, while the replicas are recovering and being discovered. */
  CompletionStage<Store.GetReply> read(String key, Level level) {
    // The deadline is computed once the ask's timer runs, so that it is never the earlier one.
    return this.<Store.GetReply>ask(
            replyTo ->
                new Store.GetBefore(
                    clock.nanos() + timeout.toNanos(), new Store.Get(key, level, replyTo)))
        .thenCompose(
            reply ->
                reply instanceof Store.NotEnough && !startup.hasPassed()
                    ? Patterns.after(Duration.ofMillis(100), system, () -> read(key, level))
                    : CompletableFuture.completedStage(reply));
  }
}
