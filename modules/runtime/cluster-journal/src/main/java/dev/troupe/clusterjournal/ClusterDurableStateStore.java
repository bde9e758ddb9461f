package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Ordered;
import dev.troupe.clusterjournal.Journal.ReadState;
import dev.troupe.clusterjournal.Journal.SaveState;
import dev.troupe.clusterjournal.Journal.State;
import dev.troupe.clusterjournal.Journal.Wanted;
import dev.troupe.clusterjournal.Order.Kind;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.state.States;
import dev.troupe.journal.store.ByteSink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The durable state store {@code troupe.cluster-state-store}. It keeps the latest state of each
 * actor. A query reports an actor that changed several times since the offset once, with its
 * current state. Thread-safe.
 */
public final class ClusterDurableStateStore<A> implements States<A> {

  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.cluster-state-store";

  private final JournalGroups groups;
  private final OrderedStreams streams;
  private final Persistence persistence;
  private final EventCodec codec;

  ClusterDurableStateStore(ExtendedActorSystem system, Duration pollEvery) {
    this.groups = JournalGroups.in(Adapter.toTyped(system));
    this.streams = new OrderedStreams(Adapter.toTyped(system), pollEvery);
    this.persistence = Persistence.get(system);
    this.codec = new EventCodec(system);
  }

  Persistence persistence() {
    return persistence;
  }

  @Override
  public CompletionStage<GetObjectResult<A>> getObject(String persistenceId) {
    return read(persistenceId)
        .thenApply(
            found ->
                new GetObjectResult<>(
                    found.revision() == 0 ? Optional.empty() : decode(found.bytes()).value(),
                    found.revision()));
  }

  private CompletionStage<State> read(String id) {
    return groups.read(id, new ReadState(id), State.class);
  }

  /**
   * A state as it is stored.
   *
   * @param at the time of the write, in epoch milliseconds
   * @param value empty if the state was deleted
   */
  private record Written<A>(long at, Optional<A> value) {}

  private byte[] encode(Written<A> state) {
    var sink = new ByteSink().putLong(state.at()).putByte(state.value().isPresent() ? 1 : 0);
    state.value().ifPresent(value -> codec.putObject(sink, value));
    ByteBuffer bytes = sink.bytes();
    return Arrays.copyOf(bytes.array(), bytes.limit());
  }

  @SuppressWarnings("unchecked") // the caller knows the type that it wrote
  private Written<A> decode(byte[] bytes) {
    var from = ByteBuffer.wrap(bytes);
    return new Written<>(
        from.getLong(), from.get() == 0 ? Optional.empty() : Optional.of((A) codec.object(from)));
  }

  private CompletionStage<Done> write(String id, long revision, Optional<A> value, String tag) {
    byte[] bytes = encode(new Written<>(groups.now(), value));
    var tags = tag.isEmpty() ? List.<String>of() : List.of(tag);
    long write = groups.uniqueNumber();
    return groups
        .begunWith()
        .thenCompose(
            count -> groups.change(id, new SaveState(id, revision, write, tags, bytes, count)))
        .thenApply(done -> Done.getInstance());
  }

  /**
   * Stores a state. Fails if the revision is not the stored one plus 1, or if the state is larger
   * than {@code troupe.replicated-log.max-command-bytes}. After a timeout the outcome is unknown.
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, A value, String tag) {
    return write(persistenceId, revision, Optional.of(value), tag);
  }

  /** Deletes a state at whatever revision it has. */
  @Override
  @Deprecated // by Pekko: without a revision, it may delete a concurrent write
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return read(persistenceId)
        .thenCompose(last -> deleteObject(persistenceId, last.revision() + 1));
  }

  /** Deletes a state. Fails if the revision is not the stored one plus 1. */
  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return write(persistenceId, revision, Optional.empty(), "");
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChanges(String tag, Offset offset) {
    return streams.current(Kind.STATES, Wanted.tagged(tag), offset).map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changes(String tag, Offset offset) {
    return streams.live(Kind.STATES, Wanted.tagged(tag), offset).map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    var wanted = Wanted.slices(entityType, minSlice, maxSlice);
    return streams.current(Kind.STATES, wanted, offset).map(this::change);
  }

  @Override
  public Source<DurableStateChange<A>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    var wanted = Wanted.slices(entityType, minSlice, maxSlice);
    return streams.live(Kind.STATES, wanted, offset).map(this::change);
  }

  private DurableStateChange<A> change(Ordered found) {
    var offset = Offset.sequence(found.position());
    Written<A> state = decode(found.bytes());
    return state
        .value()
        .<DurableStateChange<A>>map(
            value ->
                new UpdatedDurableState<>(found.id(), found.number(), value, offset, state.at()))
        .orElseGet(() -> new DeletedDurableState<>(found.id(), found.number(), offset, state.at()));
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    var ids = streams.current(Kind.STATE_IDS, Wanted.ALL, Offset.noOffset()).map(Ordered::id);
    return afterId
        .map(id -> ids.dropWhile(next -> !next.equals(id)).drop(1))
        .orElse(ids)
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
