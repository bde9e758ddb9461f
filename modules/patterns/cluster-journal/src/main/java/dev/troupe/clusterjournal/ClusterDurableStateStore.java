package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.ReadState;
import dev.troupe.clusterjournal.protocol.Journal.SaveState;
import dev.troupe.clusterjournal.protocol.Journal.State;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.runtime.ChunkClient;
import dev.troupe.clusterjournal.runtime.ChunkClient.Upload;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.OrderedStreams;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.state.AbstractStateStore;
import dev.troupe.journal.state.States;
import dev.troupe.journal.store.ByteSink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The durable state store {@code troupe.cluster-state-store}. It keeps the latest state of each
 * actor. A query reports an actor that changed several times since the offset once, with its
 * current state. Thread-safe.
 */
public final class ClusterDurableStateStore<A> extends AbstractStateStore<A> implements States<A> {

  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.cluster-state-store";

  private final JournalRuntime groups;
  private final ChunkClient chunks;
  private final OrderedStreams streams;
  private final EventCodec codec;

  ClusterDurableStateStore(ExtendedActorSystem system, Duration pollEvery) {
    super(Persistence.get(system));
    this.groups = JournalRuntime.in(Adapter.toTyped(system));
    this.chunks = new ChunkClient(groups);
    this.streams = new OrderedStreams(Adapter.toTyped(system), pollEvery);
    this.codec = new EventCodec(system);
  }

  @Override
  public CompletionStage<GetObjectResult<A>> getObject(String persistenceId) {
    return groups
        .readForRecovery(persistenceId, new ReadState(persistenceId), State.class)
        .thenCompose(found -> load(persistenceId, found));
  }

  /** Starts again if a large state is replaced before its chunks were read. */
  private CompletionStage<GetObjectResult<A>> load(String id, State found) {
    long revision = found.revision();
    if (revision == 0) {
      return completedStage(new GetObjectResult<>(Optional.empty(), 0));
    }
    return chunks
        .resolve(Owner.state(id, revision), found.bytes())
        .thenCompose(
            value ->
                value
                    .map(bytes -> new GetObjectResult<>(decode(bytes).value(), revision))
                    .map(CompletableFuture::completedStage)
                    .orElseGet(() -> getObject(id)));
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
    return sink.toArray();
  }

  @SuppressWarnings("unchecked") // the caller knows the type that it wrote
  private Written<A> decode(byte[] bytes) {
    var from = ByteBuffer.wrap(bytes);
    return new Written<>(
        from.getLong(), from.get() == 0 ? Optional.empty() : Optional.of((A) codec.object(from)));
  }

  private CompletionStage<Done> write(String id, long revision, Optional<A> value, String tag) {
    byte[] bytes;
    try {
      ByteSink.requireWellFormed("tag", tag);
      bytes = encode(new Written<>(groups.now(), value));
    } catch (Exception invalid) { // serializers throw checked exceptions too
      return failedStage(invalid);
    }
    var tags = tag.isEmpty() ? List.<String>of() : List.of(tag);
    long write = groups.uniqueNumber();
    return groups
        .initialGroups()
        .thenCompose(count -> save(new SaveState(id, revision, write, tags, bytes, count)))
        .thenApply(done -> Done.getInstance());
  }

  private CompletionStage<Object> save(SaveState state) {
    String id = state.id();
    if (fitsIntoOneCommand(state)) {
      return groups.change(id, state);
    }
    ChunkClient.requireWithinLimit("the state of " + id, state.bytes().length);
    Upload upload = chunks.prepare(Owner.state(id, state.revision()), state.bytes());
    byte[] reference = upload.reference().bytes();
    var commit =
        new SaveState(id, state.revision(), state.write(), state.tags(), reference, state.groups());
    return chunks.write(upload, state.write()).thenCompose(done -> groups.change(id, commit));
  }

  /** Encodes the command only if the cheap bounds do not decide. */
  private boolean fitsIntoOneCommand(SaveState state) {
    long bytes = state.bytes().length;
    return bytes + 3L * state.id().length() + Journal.maxBytes(state.tags()) <= groups.maxBytes()
        || bytes <= groups.maxCommandBytes()
            && Journal.CODEC.bytes(state).length <= groups.maxCommandBytes();
  }

  /**
   * Stores a state. Fails if the revision is not the stored one plus 1, or if the serialized state
   * is larger than 8 MiB. After a timeout the outcome is unknown.
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, A value, String tag) {
    return write(persistenceId, revision, Optional.of(value), tag);
  }

  /** Deletes a state. Fails if the revision is not the stored one plus 1. */
  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return write(persistenceId, revision, Optional.empty(), "");
  }

  @Override
  protected CompletionStage<Long> revision(String id) {
    return read(id).thenApply(State::revision);
  }

  @Override
  protected Source<String, NotUsed> currentIds() {
    return streams.select(Kind.STATE_IDS, Wanted.ALL, Offset.noOffset(), false).map(Ordered::id);
  }

  @Override
  protected Source<DurableStateChange<A>, NotUsed> byTag(String tag, Offset offset, boolean live) {
    return streams.select(Kind.STATES, Wanted.tagged(tag), offset, live).map(this::change);
  }

  @Override
  protected Source<DurableStateChange<A>, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live) {
    var wanted = Wanted.slices(entityType, min, max);
    return streams.select(Kind.STATES, wanted, offset, live).map(this::change);
  }

  private DurableStateChange<A> change(Ordered found) {
    Written<A> state = decode(found.bytes());
    return change(found.id(), found.number(), state.value(), found.position(), state.at());
  }
}
