package dev.troupe.journal.state;

import dev.troupe.journal.JournalReader;
import dev.troupe.journal.StateLog;
import dev.troupe.journal.query.JournalStreams;
import dev.troupe.journal.store.Selection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Stores the latest state of each actor, and streams changes. An id that changed several times
 * since an offset is emitted once, with its current state.
 */
public final class LogDurableStateStore<A>
    implements States<A>,
        DurableStateUpdateStore<A>,
        DurableStateStoreQuery<A>,
        DurableStateStoreBySliceQuery<A>,
        DurableStateStorePagedPersistenceIdsQuery<A> {

  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.durable-state-store";

  private final StateLog log;
  private final JournalStreams streams;
  private final Persistence persistence;

  LogDurableStateStore(StateLog log, Persistence persistence) {
    this.log = log;
    this.streams = new JournalStreams(log.reader());
    this.persistence = persistence;
  }

  @Override
  @SuppressWarnings("unchecked") // the caller knows the state type
  public CompletionStage<GetObjectResult<A>> getObject(String persistenceId) {
    return log.reader()
        .events(persistenceId, 0, Long.MAX_VALUE, 1)
        .thenApply(
            found ->
                found.events().stream()
                    .findFirst()
                    .map(it -> new GetObjectResult<>((Optional<A>) state(it), it.sequenceNr()))
                    .orElse(new GetObjectResult<>(Optional.empty(), 0)));
  }

  private static Optional<?> state(PersistentRepr revision) {
    return StateLog.state(revision);
  }

  /** Fails when the revision is not the one after the last. */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, A value, String tag) {
    return log.write(persistenceId, revision, Optional.of(value), tag);
  }

  /** Deletes the state, whatever its revision. */
  @Override
  @Deprecated // by Pekko: without a revision it may delete a concurrent write
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return log.reader()
        .highest(persistenceId)
        .thenCompose(highest -> deleteObject(persistenceId, highest + 1));
  }

  /** Fails when the revision is not the one after the last. */
  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return log.delete(persistenceId, revision);
  }

  /** Returns the access that {@code JournalMaintenance} needs. */
  @API(status = API.Status.INTERNAL)
  public JournalReader reader() {
    return log.reader();
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChanges(String tag, Offset offset) {
    return streams.current(Selection.tagged(tag), offset).map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changes(String tag, Offset offset) {
    return streams.live(Selection.tagged(tag), offset).map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return streams
        .current(streams.slices(persistence, entityType, minSlice, maxSlice), offset)
        .map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return streams
        .live(streams.slices(persistence, entityType, minSlice, maxSlice), offset)
        .map(this::change);
  }

  @SuppressWarnings("unchecked") // the caller knows the state type
  private DurableStateChange<A> change(JournalReader.Event found) {
    PersistentRepr revision = found.event();
    String id = revision.persistenceId();
    var offset = Offset.sequence(found.offset());
    return StateLog.state(revision)
        .<DurableStateChange<A>>map(
            state ->
                new UpdatedDurableState<>(
                    id, revision.sequenceNr(), (A) state, offset, revision.timestamp()))
        .orElseGet(
            () ->
                new DeletedDurableState<>(id, revision.sequenceNr(), offset, revision.timestamp()));
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return afterId
        .map(id -> streams.currentIds().dropWhile(next -> !next.equals(id)).drop(1))
        .orElse(streams.currentIds())
        .take(limit);
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int numberOfRanges) {
    return persistence.getSliceRanges(numberOfRanges);
  }
}
