package dev.troupe.journal.state;

import dev.troupe.journal.JournalReader;
import dev.troupe.journal.StateLog;
import dev.troupe.journal.query.JournalStreams;
import dev.troupe.journal.store.Selection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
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
public final class LogDurableStateStore<A> extends AbstractStateStore<A>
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
    super(persistence);
    this.log = log;
    this.streams = new JournalStreams(log.reader());
    this.persistence = persistence;
  }

  @Override
  public CompletionStage<GetObjectResult<A>> getObject(String persistenceId) {
    return log.reader()
        .events(persistenceId, 0, Long.MAX_VALUE, 1)
        .thenApply(
            found ->
                found.events().stream()
                    .findFirst()
                    .map(it -> new GetObjectResult<>(state(it), it.sequenceNr()))
                    .orElse(new GetObjectResult<>(Optional.empty(), 0)));
  }

  @SuppressWarnings("unchecked") // the caller knows the state type
  private Optional<A> state(PersistentRepr revision) {
    return (Optional<A>) StateLog.state(revision);
  }

  /** Fails when the revision is not the one after the last. */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, A value, String tag) {
    return log.write(persistenceId, revision, Optional.of(value), tag);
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
  protected CompletionStage<Long> revision(String id) {
    return log.reader().highest(id);
  }

  @Override
  protected Source<String, NotUsed> currentIds() {
    return streams.ids(false);
  }

  @Override
  protected Source<DurableStateChange<A>, NotUsed> byTag(String tag, Offset offset, boolean live) {
    return streams.select(Selection.tagged(tag), offset, live).map(it -> change(it.readable()));
  }

  @Override
  protected Source<DurableStateChange<A>, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live) {
    var slices = streams.slices(persistence, entityType, min, max);
    return streams.select(slices, offset, live).map(it -> change(it.readable()));
  }

  private DurableStateChange<A> change(JournalReader.Event found) {
    PersistentRepr it = found.event();
    return change(it.persistenceId(), it.sequenceNr(), state(it), found.offset(), it.timestamp());
  }
}
