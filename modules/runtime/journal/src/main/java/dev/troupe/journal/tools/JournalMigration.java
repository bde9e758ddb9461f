package dev.troupe.journal.tools;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies persistent actors from any Pekko Persistence plugins to any others, and verifies the copy
 * by reading it back.
 *
 * <p>Stop the actors first. The ActorSystem needs both sets of plugins and the serializers. The
 * source is not changed. After a failure, run the migration again: it skips what the target has
 * already, and fails if the target has different data for an id.
 *
 * <p>The target assigns new query offsets, and orders events of different ids differently. Rebuild
 * views, and let outboxes finish before the migration.
 */
public final class JournalMigration {

  /**
   * Where event-sourced actors keep their data. Event adapters of the journal are applied; for an
   * exact copy, use a plugin section without any.
   *
   * @param journal the plugin id of the journal
   * @param snapshotStore the plugin id of the snapshot store; {@code
   *     pekko.persistence.no-snapshot-store} if the actors take no snapshots
   */
  public record Plugins(String journal, String snapshotStore) {}

  /** The numbers of persistence ids, events and snapshots that were verified in the target. */
  public record Result(long ids, long events, long snapshots) {

    private Result plus(Result other) {
      return new Result(ids + other.ids, events + other.events, snapshots + other.snapshots);
    }
  }

  private static final int PARALLEL_IDS = 8;

  private JournalMigration() {}

  /**
   * Copies the events, the highest sequence number and the latest snapshot of each id. Metadata is
   * copied too. Timestamps are passed on; Troupe's journals keep them, while other plugins may set
   * their own.
   *
   * @param ids the persistence ids, usually from the source's {@code currentPersistenceIds()}. That
   *     query of {@code pekko-persistence-jdbc} omits ids whose events are all deleted, so select
   *     its ids with SQL
   * @param tags returns the tags for a persistence id and an event, as the actor's {@code tagsFor}
   *     does; Pekko has no way to read them from a journal
   * @return fails with {@link IllegalStateException} if the copy of an id differs from its source
   */
  public static CompletionStage<Result> copyEvents(
      Source<String, ?> ids,
      Plugins from,
      Plugins to,
      BiFunction<String, Object, Set<String>> tags,
      ClassicActorSystemProvider system) {
    var classic = (ExtendedActorSystem) system.classicSystem();
    return ids.mapAsyncUnordered(
            PARALLEL_IDS, id -> new EntityMigration(id, from, to, tags, classic).run())
        .runFold(new Result(0, 0, 0), Result::plus, system);
  }

  /**
   * Copies the durable state of each id, except deleted ones. Each gets revision 1 in the target,
   * because stores accept no other first revision.
   *
   * @param ids the persistence ids, usually from the source's {@code currentPersistenceIds}
   * @param from the plugin id of the source
   * @param to the plugin id of the target
   * @param tag returns the tag for a persistence id and a state; empty for none
   * @return the number of states verified in the target; fails with {@link IllegalStateException}
   *     if the copy of one differs from its source
   */
  public static CompletionStage<Long> copyStates(
      Source<String, ?> ids,
      String from,
      String to,
      BiFunction<String, Object, String> tag,
      ClassicActorSystemProvider system) {
    var source = stateStore(from, system);
    var target = stateStore(to, system);
    return ids.mapAsyncUnordered(
            PARALLEL_IDS,
            id ->
                source
                    .getObject(id)
                    .thenCompose(found -> copyState(id, found.value(), target, tag, system)))
        .runFold(0L, Long::sum, system);
  }

  private static CompletionStage<Long> copyState(
      String id,
      Optional<Object> state,
      DurableStateUpdateStore<Object> target,
      BiFunction<String, Object, String> tag,
      ClassicActorSystemProvider system) {
    var serialization = SerializationExtension.get(system);
    return target
        .getObject(id)
        .thenCompose(
            present ->
                state.isPresent() && present.revision() == 0
                    ? target.upsertObject(id, 1, state.get(), tag.apply(id, state.get()))
                    : CompletableFuture.completedStage(Done.getInstance()))
        .thenCompose(done -> target.getObject(id))
        .thenApply(
            written -> {
              Optional<Object> copy = written.value();
              if (state.isPresent() != copy.isPresent()
                  || state.isPresent()
                      && !EntityMigration.isSame(state.get(), copy.get(), serialization)) {
                throw new IllegalStateException(
                    "cannot migrate %s: the target has another state for this id".formatted(id));
              }
              return state.isPresent() ? 1L : 0L;
            });
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a raw class
  private static DurableStateUpdateStore<Object> stateStore(
      String plugin, ClassicActorSystemProvider system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, plugin);
  }
}
