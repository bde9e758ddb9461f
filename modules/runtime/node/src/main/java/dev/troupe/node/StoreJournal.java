package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.retention.Plugins;
import dev.troupe.core.settings.Keys;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSearch;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Chooses the journal of the role {@code store}, and records the choice in the data folder.
 *
 * <p>The store belongs in the embedded journal. But up to version 0.6.0 the role used the node's
 * default journal, so a node without a record first looks for its data there, and stays there if it
 * finds any.
 */
final class StoreJournal extends Setup {

  private static final String SETTING = "troupe.node.store-journal";
  private static final String JOURNAL = "pekko.persistence.journal.plugin";
  private static final String RESTORE = "troupe.cluster-journal.restore-from";
  private static final String FILE = "store-journal";
  private static final String EMBEDDED = "embedded";
  private static final String DEFAULT = "default";

  /**
   * How long a voter with a new disk waits for the cluster journal. If that has no quorum by then,
   * it is most likely as new as the disk. Any other node waits until its default journal answers.
   */
  private static final Duration WAIT_OF_A_NEW_VOTER = Duration.ofSeconds(10);

  /** Further requests time out. */
  private static final int MAX_WAITING_REQUESTS = 1000;

  private final NodeData data;
  private final boolean isEmbeddedAnyway;
  private final boolean mustReachDefaultJournal;

  /** Must be created before {@link NodeData#check} marks the folder as used. */
  StoreJournal(NodeData data, Config config) {
    this.data = data;
    this.isEmbeddedAnyway =
        new Keys(config).choice(SETTING, "auto", EMBEDDED).equals(EMBEDDED)
            || config.getString(JOURNAL).equals("troupe.journal");
    boolean isVoter =
        config.getString(JOURNAL).equals("troupe.cluster-journal")
            && config
                .getStringList("troupe.cluster-journal.nodes")
                .contains(config.getString("troupe.cluster-journal.node"));
    this.mustReachDefaultJournal =
        !isVoter || data.wasUsed() || !config.getString(RESTORE).isEmpty();
  }

  /**
   * Returns a store that uses the default journal, or first looks there. It is empty if the store
   * is known to be in the embedded journal, as it is on every simulated node.
   */
  static Optional<Behavior<Store.Command>> unlessEmbedded(
      ActorSystem<?> system, Function<Plugins, Behavior<Store.Command>> store) {
    return system
        .settings()
        .setup()
        .get(StoreJournal.class)
        .flatMap(it -> it.choose(system, store));
  }

  private Optional<Behavior<Store.Command>> choose(
      ActorSystem<?> system, Function<Plugins, Behavior<Store.Command>> store) {
    Optional<String> recorded = data.read(FILE);
    if (recorded.equals(Optional.of(EMBEDDED))) {
      return Optional.empty();
    }
    if (isEmbeddedAnyway) {
      data.write(FILE, EMBEDDED);
      return Optional.empty();
    }
    return Optional.of(
        recorded.isPresent() ? store.apply(recorded(system)) : search(system, store));
  }

  private Behavior<Store.Command> search(
      ActorSystem<?> system, Function<Plugins, Behavior<Store.Command>> store) {
    Behavior<?> search =
        StoreSearch.inDefaultJournal(
            Troupe.get(system).node().id(),
            mustReachDefaultJournal ? Optional.empty() : Optional.of(WAIT_OF_A_NEW_VOTER),
            result -> {
              data.write(FILE, result == StoreSearch.Result.FOUND ? DEFAULT : EMBEDDED);
              if (result == StoreSearch.Result.TIMED_OUT) {
                Troupe.get(system)
                    .node()
                    .trace()
                    .emit("store-search-timed-out", "file", data.folder().resolve(FILE).toString());
              }
            });
    return Behaviors.withStash(
        MAX_WAITING_REQUESTS,
        waiting ->
            Behaviors.setup(
                context -> {
                  context.watch(context.spawn(search, "search"));
                  return Behaviors.receive(Store.Command.class)
                      .onAnyMessage(
                          request -> {
                            if (!waiting.isFull()) {
                              waiting.stash(request);
                            }
                            return Behaviors.same();
                          })
                      .onSignal(ChildFailed.class, Actors::failWith)
                      .onSignal(
                          Terminated.class,
                          done -> waiting.unstashAll(store.apply(recorded(system))))
                      .build();
                }));
  }

  private Plugins recorded(ActorSystem<?> system) {
    if (data.read(FILE).orElseThrow().equals(EMBEDDED)) {
      return Plugins.EMBEDDED;
    }
    Troupe.get(system).node().trace().emit("store-in-default-journal");
    return Plugins.DEFAULT;
  }
}
