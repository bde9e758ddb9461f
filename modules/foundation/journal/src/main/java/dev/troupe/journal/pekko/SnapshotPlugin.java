package dev.troupe.journal.pekko;

import dev.troupe.journal.EventCodec;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.pekko.PluginRequests;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.apiguardian.api.API;
import scala.Option;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/** Adapts Pekko's snapshot store SPI to Java's stages, and serializes the snapshots. */
@API(status = API.Status.INTERNAL)
public abstract class SnapshotPlugin extends SnapshotStore {

  private static final String OF_REPLICATED_ACTOR =
      "org.apache.pekko.persistence.typed.internal.ReplicatedSnapshotMetadata";

  private final EventCodec codec = new EventCodec((ExtendedActorSystem) context().system());
  private volatile boolean hasReportedReplicatedActor;

  /** Returns the newest matching snapshot, as {@link #decode} makes it. */
  protected abstract CompletionStage<Optional<SelectedSnapshot>> load(
      String id, SnapshotSelectionCriteria criteria);

  protected abstract CompletionStage<Void> save(SnapshotMetadata metadata, ByteBuffer content);

  protected abstract CompletionStage<Void> delete(String id, SnapshotSelectionCriteria criteria);

  /** Returns whether the subclass has taken this message, which Pekko then does not see. */
  protected boolean intercepts(Object message, boolean isRecovery) {
    return false;
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (message instanceof SaveSnapshotFailure) {
      // Pekko would delete every snapshot of this sequence number, including an acknowledged one.
      // A failed save leaves nothing incomplete to load, so there is nothing to delete.
      sender().tell(message, self());
    } else if (!intercepts(message, PluginRequests.isRecovery(message))) {
      super.aroundReceive(receive, message);
    }
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String id, SnapshotSelectionCriteria criteria) {
    return FutureConverters.asScala(load(id, criteria));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    var sink = new ByteSink();
    codec.putObject(sink, state);
    Option<Object> extra = metadata.metadata();
    sink.putByte(extra.isDefined() ? 1 : 0);
    if (extra.isDefined()) {
      codec.putObject(sink, extra.get());
      reportReplicatedActor(metadata.persistenceId(), extra.get());
    }
    return FutureConverters.asScala(save(metadata, sink.bytes()));
  }

  /** Rejecting the snapshot would not help, since the actor waits for that reply too. */
  private void reportReplicatedActor(String id, Object metadata) {
    if (!hasReportedReplicatedActor && metadata.getClass().getName().equals(OF_REPLICATED_ACTOR)) {
      hasReportedReplicatedActor = true;
      context()
          .system()
          .log()
          .error(
              "{} uses Replicated Event Sourcing with snapshots. Pekko drops a replicated event that arrives during a snapshot, and the replica then receives no more until it restarts. Remove its snapshots",
              id);
    }
  }

  protected final SelectedSnapshot decode(String id, long sequenceNr, long at, ByteBuffer content) {
    Object state = codec.object(content);
    var metadata = SnapshotMetadata.apply(id, sequenceNr, at);
    return SelectedSnapshot.create(
        content.get() == 0 ? metadata : metadata.withMetadata(codec.object(content)), state);
  }

  /** Timestamp 0 matches any, as in Pekko's own stores. */
  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata it) {
    long earliest = it.timestamp() == 0 ? Long.MIN_VALUE : it.timestamp();
    long latest = it.timestamp() == 0 ? Long.MAX_VALUE : it.timestamp();
    var only = SnapshotSelectionCriteria.create(it.sequenceNr(), latest, it.sequenceNr(), earliest);
    return doDeleteAsync(it.persistenceId(), only);
  }

  @Override
  public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return FutureConverters.asScala(delete(id, criteria));
  }
}
