package dev.troupe.journal.state;

import dev.troupe.journal.query.JournalStreams;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Implements Pekko's queries of durable states on top of the few reads that differ between stores.
 * A live read continues with future changes.
 */
@API(status = API.Status.INTERNAL)
public abstract class AbstractStateStore<A> implements States<A> {

  private final Persistence persistence;

  protected AbstractStateStore(Persistence persistence) {
    this.persistence = persistence;
  }

  protected abstract Source<String, NotUsed> currentIds();

  protected abstract Source<DurableStateChange<A>, NotUsed> byTag(
      String tag, Offset offset, boolean live);

  protected abstract Source<DurableStateChange<A>, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live);

  /** Returns the latest revision, or 0 for an unknown id. */
  protected abstract CompletionStage<Long> revision(String id);

  /** Returns an update, or a deletion if the state is empty. */
  protected final DurableStateChange<A> change(
      String id, long revision, Optional<A> state, long offset, long timestamp) {
    return state.isPresent()
        ? new UpdatedDurableState<>(id, revision, state.get(), Offset.sequence(offset), timestamp)
        : new DeletedDurableState<>(id, revision, Offset.sequence(offset), timestamp);
  }

  /** Deletes the state, whatever its revision. */
  @Override
  @Deprecated // by Pekko: without a revision it may delete a concurrent write
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return revision(persistenceId).thenCompose(last -> deleteObject(persistenceId, last + 1));
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChanges(String tag, Offset offset) {
    return byTag(tag, offset, false);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changes(String tag, Offset offset) {
    return byTag(tag, offset, true);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(entityType, minSlice, maxSlice, offset, false);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(entityType, minSlice, maxSlice, offset, true);
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return JournalStreams.page(currentIds(), afterId, limit);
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
