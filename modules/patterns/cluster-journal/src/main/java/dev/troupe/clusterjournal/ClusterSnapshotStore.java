package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.DeleteSnapshots;
import dev.troupe.clusterjournal.protocol.Journal.FindSnapshot;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Part;
import dev.troupe.clusterjournal.protocol.Journal.Range;
import dev.troupe.clusterjournal.protocol.Journal.ReadPart;
import dev.troupe.clusterjournal.protocol.Journal.SavePart;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.journal.pekko.SnapshotPlugin;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/**
 * The snapshot store plugin {@code troupe.cluster-snapshot-store}. It stores snapshots in parts, in
 * the same group as their events.
 */
public final class ClusterSnapshotStore extends SnapshotPlugin {

  private static final int MAX_PART_BYTES = 100_000;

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
  protected boolean intercepts(Object message, boolean isRecovery) {
    return groups.intercepts(message, isRecovery, self(), sender());
  }

  /** Unless it is read-only, claims the id first, so that no earlier writer changes it any more. */
  @Override
  protected CompletionStage<Optional<SelectedSnapshot>> load(
      String id, SnapshotSelectionCriteria criteria) {
    var range = range(criteria);
    CompletionStage<Found> newest =
        isReadOnly
            ? groups.readForRecovery(id, new FindSnapshot(id, range), Found.class)
            : groups
                .claims()
                .beforeSnapshot(id, sender())
                .thenCompose(claimed -> find(id, claimed.newest(), range));
    return newest.thenCompose(
        found ->
            found.parts() == 0
                ? completedStage(Optional.empty())
                : load(id, found, 0, new ByteArrayOutputStream()).thenApply(Optional::of));
  }

  /** The claim reports the newest snapshot, which usually matches and saves a query. */
  private CompletionStage<Found> find(String id, Found newest, Range range) {
    return newest.parts() == 0 || range.has(newest.snapshot())
        ? completedStage(newest)
        : groups.read(id, new FindSnapshot(id, range), Found.class);
  }

  private CompletionStage<SelectedSnapshot> load(
      String id, Found found, int part, ByteArrayOutputStream bytes) {
    if (part == found.parts()) {
      Snapshot it = found.snapshot();
      return completedStage(decode(id, it.number(), it.at(), ByteBuffer.wrap(bytes.toByteArray())));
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

  private static Range range(SnapshotSelectionCriteria criteria) {
    return new Range(
        criteria.minSequenceNr(),
        criteria.maxSequenceNr(),
        criteria.minTimestamp(),
        criteria.maxTimestamp());
  }

  @Override
  protected CompletionStage<Void> save(SnapshotMetadata metadata, ByteBuffer all) {
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    String id = metadata.persistenceId();
    var snapshot = new Snapshot(metadata.sequenceNr(), metadata.timestamp());
    return groups
        .claims()
        .find(id, sender())
        .map(claim -> claim.save(snapshot.number(), writer -> save(id, writer, snapshot, all)))
        .orElseGet(() -> save(id, Journal.NO_WRITER, snapshot, all));
  }

  private CompletionStage<Void> save(String id, long writer, Snapshot snapshot, ByteBuffer all) {
    var parts = SavePart.of(id, writer, snapshot, all, partBytes);
    return Stages.inTurn(parts, part -> groups.write(id, part));
  }

  @Override
  protected CompletionStage<Void> delete(String id, SnapshotSelectionCriteria criteria) {
    Range range = range(criteria);
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    return groups
        .claims()
        .find(id, sender())
        .map(claim -> claim.deleteSnapshots(range, deletion -> groups.write(id, deletion)))
        .orElseGet(() -> groups.write(id, new DeleteSnapshots(id, Journal.NO_WRITER, range)))
        .thenApply(done -> null);
  }
}
