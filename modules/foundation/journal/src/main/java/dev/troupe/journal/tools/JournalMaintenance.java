package dev.troupe.journal.tools;

import com.typesafe.config.Config;
import dev.troupe.journal.JournalReader;
import dev.troupe.journal.LogJournal;
import dev.troupe.journal.snapshot.FileSnapshotStore;
import dev.troupe.journal.state.LogDurableStateStore;
import dev.troupe.journal.state.LogDurableStateStoreProvider;
import dev.troupe.pekko.PluginClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;

/**
 * Erases entities from this node's embedded journals, snapshot stores and durable state stores, and
 * compacts their files. Thread-safe.
 *
 * <p>A segment that records an erasure is reclaimed only by a compaction. The journal starts one by
 * itself when such segments hold more garbage than the log holds live data.
 */
public final class JournalMaintenance {

  private final ExtendedActorSystem system;
  private final List<JournalReader> logs = new ArrayList<>();
  private final List<ActorRef> snapshotStores = new ArrayList<>();

  private JournalMaintenance(ExtendedActorSystem system, List<String> plugins) {
    this.system = system;
    plugins.forEach(this::add);
  }

  /**
   * Returns the maintenance of the system's default journal, snapshot store and durable state
   * store, as far as they are set.
   *
   * @throws IllegalArgumentException if none is set, or one is not an embedded plugin
   */
  public static JournalMaintenance of(ClassicActorSystemProvider system) {
    Config config = system.classicSystem().settings().config().getConfig("pekko.persistence");
    return of(
        system,
        Stream.of("journal.plugin", "snapshot-store.plugin", "state.plugin")
            .map(config::getString)
            .filter(plugin -> !plugin.isEmpty())
            .toList());
  }

  /**
   * Returns the maintenance of these journals, snapshot stores and durable state stores.
   *
   * @param plugins their plugin ids, such as {@code troupe.journal}
   * @throws IllegalArgumentException if the list is empty, or one is not an embedded plugin
   */
  public static JournalMaintenance of(ClassicActorSystemProvider system, List<String> plugins) {
    if (plugins.isEmpty()) {
      throw new IllegalArgumentException(
          "there is no plugin to maintain: pass at least one plugin id, such as troupe.journal");
    }
    return new JournalMaintenance((ExtendedActorSystem) system.classicSystem(), plugins);
  }

  private void add(String plugin) {
    Config config = system.settings().config();
    String type = config.hasPath(plugin + ".class") ? config.getString(plugin + ".class") : "";
    if (type.equals(LogJournal.class.getName())) {
      logs.add(
          new JournalReader(system, plugin, config.getString("troupe.journal.replay-dispatcher")));
    } else if (type.equals(FileSnapshotStore.class.getName())) {
      snapshotStores.add(PluginClient.snapshotStore(Persistence.get(system), plugin));
    } else if (type.equals(LogDurableStateStoreProvider.class.getName())) {
      logs.add(
          DurableStateStoreRegistry.get(system)
              .getDurableStateStoreFor(LogDurableStateStore.class, plugin)
              .reader());
    } else {
      throw new IllegalArgumentException(
          "%s is not an embedded journal, snapshot store or durable state store (its class is '%s'). Pass the ids of the embedded plugins"
              .formatted(plugin, type));
    }
  }

  /**
   * Erases an entity: its events, snapshots, durable state and highest sequence number. Queries no
   * longer list the id, and an actor with this id starts again from sequence number 1.
   *
   * <p>Stop the entity's actor first. Consumers do not hold an erasure back and are not notified of
   * it. The entity's bytes can remain in the files until {@link #compact()}.
   *
   * @return completes when the erasure is durable, as far as the {@code fsync} setting demands.
   *     After a failure the entity may be partly erased: call this again before starting its actor
   */
  public CompletionStage<Done> erase(String persistenceId) {
    var client = new PluginClient(system);
    CompletionStage<Done> erased = CompletableFuture.completedStage(Done.getInstance());
    for (JournalReader log : logs) {
      erased = erased.thenCompose(done -> log.erase(persistenceId));
    }
    for (ActorRef store : snapshotStores) {
      erased = erased.thenCompose(done -> client.deleteSnapshots(store, persistenceId));
    }
    return client.stopAfter(erased);
  }

  /**
   * Rewrites all log files and checkpoints, so that no file holds data that was erased before this
   * call. Deleted events are removed too, unless a consumer has not seen them or they were written
   * atomically with a live event. Writes continue meanwhile, pausing while a segment is copied.
   *
   * @return fails if a live record is damaged, or the disk has no free space for one segment
   */
  public CompletionStage<Done> compact() {
    CompletionStage<Done> compacted = CompletableFuture.completedStage(Done.getInstance());
    for (JournalReader log : logs) {
      compacted = compacted.thenCompose(done -> log.compact());
    }
    return compacted;
  }
}
