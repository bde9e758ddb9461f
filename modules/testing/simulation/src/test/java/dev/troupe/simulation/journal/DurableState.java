package dev.troupe.simulation.journal;

import dev.troupe.journal.state.LogDurableStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Sink;

/** The model and the only writer of one durable state, which has a tag of its own. */
final class DurableState {

  boolean isBusy;

  private final Workload workload;
  private final String id;
  private final String tag;
  private final SortedMap<Long, List<Optional<String>>> attempts = new TreeMap<>();
  private long acknowledged;
  private boolean hasLostData;

  DurableState(Workload workload, String id, String tag) {
    this.workload = workload;
    this.id = id;
    this.tag = tag;
  }

  void dataLost() {
    hasLostData = true;
    acknowledged = 0;
  }

  /** Reads the state, writes the next revision (a deletion if empty), and queries it by tag. */
  void update(ActorSystem<?> system, Optional<String> value) {
    isBusy = true;
    LogDurableStateStore<String> store = store(system);
    store
        .getObject(id)
        .thenCompose(found -> write(store, found, value))
        .thenCompose(
            done -> store.currentChanges(tag, Offset.noOffset()).runWith(Sink.seq(), system))
        .whenComplete(
            (changes, failure) -> {
              isBusy = false;
              if (failure != null) {
                workload.failed(failure);
              } else if (changes.size() != 1) {
                workload.violation(
                    "a query by tag returned %d changes of a durable state"
                        .formatted(changes.size()),
                    id);
              }
            });
  }

  private CompletionStage<Done> write(
      LogDurableStateStore<String> store, GetObjectResult<String> found, Optional<String> value) {
    var written = attempts.getOrDefault(found.revision(), List.of(Optional.empty()));
    if (found.revision() < acknowledged
        || !(hasLostData ? written : List.of(written.getLast())).contains(found.value())) {
      workload.violation("a durable state is older than acknowledged, or was never written", id);
    }
    long revision = found.revision() + 1;
    Optional<String> next = revision == 1 ? value.or(() -> Optional.of("first")) : value;
    attempts.computeIfAbsent(revision, first -> new ArrayList<>()).add(next);
    return next.map(it -> store.upsertObject(id, revision, it, tag))
        .orElseGet(() -> store.deleteObject(id, revision))
        .thenApply(
            done -> {
              acknowledged = revision;
              return done;
            });
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a raw class
  private static LogDurableStateStore<String> store(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(LogDurableStateStore.class, LogDurableStateStore.IDENTIFIER);
  }
}
