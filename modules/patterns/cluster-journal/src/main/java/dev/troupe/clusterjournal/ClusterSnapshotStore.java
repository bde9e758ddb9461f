package dev.troupe.clusterjournal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.client.Claims;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.store.ByteSink;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.pf.ReceiveBuilder;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.Option;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/**
 * The snapshot store plugin {@code troupe.cluster-snapshot-store}. It stores snapshots in parts, in
 * the same group as their events.
 */
public final class ClusterSnapshotStore extends SnapshotStore {

  private static final int MAX_PART_BYTES = 100_000;

  private final EventCodec codec = new EventCodec((ExtendedActorSystem) context().system());
  private final JournalRuntime groups = JournalRuntime.in(Adapter.toTyped(context().system()));

  private final int partBytes = Math.clamp(groups.maxBytes(), 1024, MAX_PART_BYTES);

  private final boolean isReadOnly;

  /** Creates a snapshot store that can write. */
  public ClusterSnapshotStore() {
    this(ConfigFactory.empty());
  }

  /** Called by Pekko with the plugin's section. */
  public ClusterSnapshotStore(Config config) {
    this.isReadOnly = ReadOnly.isSet(config);
  }

  @Override
  public void preStart() {
    groups.claims().register(self());
  }

  @Override
  public void postStop() {
    groups.claims().unregister(self());
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (message instanceof SaveSnapshotFailure) {
      // Pekko would delete every snapshot of this sequence number, including an acknowledged one.
      // A failed save leaves nothing incomplete to load, so there is nothing to delete.
      sender().tell(message, self());
    } else if (!groups.restore().defers(message, self(), sender())) {
      super.aroundReceive(receive, message);
    }
  }

  @Override
  public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
    return ReceiveBuilder.create()
        .match(Claims.Drain.class, Claims.Drain::forward)
        .build()
        .onMessage();
  }

  /** Unless it is read-only, claims the id first, so that no earlier writer changes it any more. */
  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String id, SnapshotSelectionCriteria criteria) {
    var range = range(criteria);
    CompletionStage<Found> newest =
        isReadOnly
            ? groups.read(id, new FindSnapshot(id, range), Found.class)
            : groups
                .claims()
                .beforeSnapshot(id, sender())
                .thenCompose(claimed -> find(id, claimed.newest(), range));
    return FutureConverters.asScala(
        newest.thenCompose(
            found ->
                found.parts() == 0
                    ? CompletableFuture.completedStage(Optional.empty())
                    : load(id, found, 0, new ByteArrayOutputStream()).thenApply(Optional::of)));
  }

  /** The claim reports the newest snapshot, which usually matches and saves a query. */
  private CompletionStage<Found> find(String id, Found newest, Range range) {
    boolean isIt = newest != null && (newest.parts() == 0 || range.has(newest.snapshot()));
    return isIt
        ? CompletableFuture.completedStage(newest)
        : groups.read(id, new FindSnapshot(id, range), Found.class);
  }

  private CompletionStage<SelectedSnapshot> load(
      String id, Found found, int part, ByteArrayOutputStream bytes) {
    if (part == found.parts()) {
      return CompletableFuture.completedStage(
          decode(id, found.snapshot(), ByteBuffer.wrap(bytes.toByteArray())));
    }
    var query = new ReadPart(id, found.snapshot(), part);
    return (isReadOnly
            ? groups.read(id, query, Part.class)
            : groups.readClaimed(id, query, Part.class))
        .thenCompose(
            read -> {
              bytes.writeBytes(read.bytes());
              return load(id, found, part + 1, bytes);
            });
  }

  private SelectedSnapshot decode(String id, Snapshot snapshot, ByteBuffer content) {
    Object state = codec.object(content);
    var metadata = SnapshotMetadata.apply(id, snapshot.number(), snapshot.at());
    return SelectedSnapshot.create(
        content.get() == 0 ? metadata : metadata.withMetadata(codec.object(content)), state);
  }

  private static Range range(SnapshotSelectionCriteria criteria) {
    return new Range(
        criteria.minSequenceNr(),
        criteria.maxSequenceNr(),
        criteria.minTimestamp(),
        criteria.maxTimestamp());
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    var sink = new ByteSink();
    codec.putObject(sink, state);
    Option<Object> extra = metadata.metadata();
    sink.putByte(extra.isDefined() ? 1 : 0);
    if (extra.isDefined()) {
      codec.putObject(sink, extra.get());
    }
    ByteBuffer all = sink.bytes();
    String id = metadata.persistenceId();
    var snapshot = new Snapshot(metadata.sequenceNr(), metadata.timestamp());
    CompletionStage<Object> saved =
        groups
            .claims()
            .find(id, sender())
            .map(claim -> claim.save(snapshot.number(), writer -> save(id, writer, snapshot, all)))
            .orElseGet(() -> save(id, Journal.NO_WRITER, snapshot, all));
    return FutureConverters.asScala(saved.thenApply(done -> null));
  }

  private CompletionStage<Object> save(String id, long writer, Snapshot snapshot, ByteBuffer all) {
    int parts = Math.max(1, Math.ceilDiv(all.remaining(), partBytes));
    CompletionStage<Object> saved = CompletableFuture.completedStage(null);
    for (int i = 0; i < parts; i++) {
      int from = i * partBytes;
      byte[] bytes = Arrays.copyOfRange(all.array(), from, Math.min(all.limit(), from + partBytes));
      var part = new SavePart(id, writer, snapshot, i, parts, bytes);
      saved = saved.thenCompose(before -> groups.write(id, part));
    }
    return saved;
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    boolean isAnyTime = metadata.timestamp() == 0; // as in Pekko's own stores
    return delete(
        metadata.persistenceId(),
        new Range(
            metadata.sequenceNr(),
            metadata.sequenceNr(),
            isAnyTime ? Long.MIN_VALUE : metadata.timestamp(),
            isAnyTime ? Long.MAX_VALUE : metadata.timestamp()));
  }

  @Override
  public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return delete(id, range(criteria));
  }

  private Future<Void> delete(String id, Range range) {
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    CompletionStage<Object> deleted =
        groups
            .claims()
            .find(id, sender())
            .map(claim -> claim.deleteSnapshots(range, deletion -> groups.write(id, deletion)))
            .orElseGet(() -> groups.write(id, new DeleteSnapshots(id, Journal.NO_WRITER, range)));
    return FutureConverters.asScala(deleted.thenApply(done -> null));
  }
}
