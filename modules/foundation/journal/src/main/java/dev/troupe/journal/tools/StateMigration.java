package dev.troupe.journal.tools;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies durable states, and reads them back.
 *
 * @param synced empty if no state of the target may be replaced
 */
record StateMigration(
    BiFunction<String, Object, String> tag,
    Optional<SyncedRevisions> synced,
    ClassicActorSystemProvider system) {
  CompletionStage<Long> run(Source<String, ?> ids, String from, String to) {
    var source = stateStore(from);
    var target = stateStore(to);
    return ids.mapAsyncUnordered(
            JournalMigration.PARALLEL_IDS,
            id -> source.getObject(id).thenCompose(found -> copyState(id, found.value(), target)))
        .runFold(0L, Long::sum, system);
  }

  @SuppressWarnings("deprecation") // stores disagree about the revision of a deletion
  private CompletionStage<Long> copyState(
      String id, Optional<Object> state, DurableStateUpdateStore<Object> target) {
    var serialization = SerializationExtension.get(system);
    Predicate<Optional<Object>> isCopy =
        copy ->
            state.isPresent() && copy.isPresent()
                ? EntityMigration.isSame(state.get(), copy.get(), serialization)
                : state.isPresent() == copy.isPresent();
    return target
        .getObject(id)
        .thenCompose(
            present -> {
              if (isCopy.test(present.value()) || synced.isEmpty() && present.revision() > 0) {
                return CompletableFuture.completedStage(Done.getInstance());
              }
              synced.ifPresent(it -> it.beforeWrite(id, present));
              return state.isPresent()
                  ? target.upsertObject(
                      id, present.revision() + 1, state.get(), tag.apply(id, state.get()))
                  : target.deleteObject(id);
            })
        .thenCompose(done -> target.getObject(id))
        .thenApply(
            written -> {
              if (!isCopy.test(written.value())) {
                throw new IllegalStateException(
                    "cannot migrate %s: the target has another state for this id".formatted(id));
              }
              synced.ifPresent(it -> it.verified(id, written));
              return state.isPresent() ? 1L : 0L;
            });
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a raw class
  private DurableStateUpdateStore<Object> stateStore(String plugin) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, plugin);
  }
}
