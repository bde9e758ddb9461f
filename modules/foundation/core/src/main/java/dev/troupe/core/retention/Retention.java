package dev.troupe.core.retention;

import dev.troupe.pekko.PluginAccess;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.apiguardian.api.API;

/**
 * Maintains the low-water mark of an event-sourced actor: keeps its last two snapshots, and the
 * events since the older one. Most actors get it from {@link PersistentActor}. The actor must not
 * define {@code RetentionCriteria}.
 */
@API(status = API.Status.INTERNAL)
public final class Retention {

  private final ActorContext<?> context;
  private final PluginAccess plugins;
  private final boolean keepsEvents;

  /** The number of events since the last intact snapshot, which gives that snapshot's position. */
  private long events;

  /**
   * @param journal the actor's {@code journalPluginId}; empty for the default
   * @param snapshots the actor's {@code snapshotPluginId}; empty for the default
   * @param keepsEvents whether only snapshots are deleted
   */
  public Retention(
      PersistenceId id,
      ActorContext<?> context,
      String journal,
      String snapshots,
      boolean keepsEvents) {
    this.keepsEvents = keepsEvents;
    this.context = context;
    this.plugins = PluginAccess.of(context, id.id(), journal, snapshots);
  }

  /** Wraps an event handler to count the events that are replayed or persisted. */
  public <S, E> EventHandler<S, E> counting(EventHandler<S, E> handler) {
    return (state, event) -> {
      events++;
      return handler.apply(state, event);
    };
  }

  /**
   * Adds the handler for completed snapshots, which reads each one back before it deletes anything.
   *
   * @param adapter the actor's {@code snapshotAdapter()}
   * @param verified receives the sequence number of each snapshot that was read back
   */
  public <S> SignalHandlerBuilder<S> on(
      SignalHandlerBuilder<S> signals, SnapshotAdapter<S> adapter, LongConsumer verified) {
    return signals.onSignal(
        SnapshotCompleted.class,
        (state, completed) -> {
          long snapshot = completed.metadata().sequenceNr();
          if (verify(snapshot, state, adapter)) {
            saved(snapshot);
            verified.accept(snapshot);
          }
        });
  }

  /**
   * Returns whether a snapshot of this state can be read back. If not, it logs an error and deletes
   * the snapshot, because recovery would pick it and fail. The state is serialized again instead of
   * loaded, because some snapshot stores fence the writer on a load.
   *
   * @param snapshot the sequence number of the snapshot that was just saved
   */
  private <S> boolean verify(long snapshot, S state, SnapshotAdapter<S> adapter) {
    try {
      var serialization = SerializationExtension.get(context.getSystem());
      Object written = adapter.toJournal(state);
      byte[] bytes = serialization.serialize(written).get();
      var serializer = serialization.findSerializerFor(written);
      String manifest = Serializers.manifestFor(serializer, written);
      adapter.fromJournal(
          serialization.deserialize(bytes, serializer.identifier(), manifest).get());
      return true;
    } catch (Exception e) { // serializers throw checked exceptions without declaring them
      context
          .getLog()
          .error(
              "Snapshot {} of {} cannot be read back, so it is deleted and the events are kept. The journal grows until its serializer is fixed.",
              snapshot,
              plugins.id(),
              e);
      plugins.deleteSnapshots(snapshot, snapshot);
      return false;
    }
  }

  /** Moves the low-water mark to the previous snapshot, which is kept as a fallback. */
  private void saved(long snapshot) {
    long before = snapshot - events;
    if (snapshot <= before) {
      return;
    }
    if (before > 0) {
      deleteSnapshots(before - 1);
      if (!keepsEvents) {
        deleteEvents(before);
      }
    }
    events = 0;
  }

  /** Deletes all events up to this sequence number. The actor receives the result as a signal. */
  public void deleteEvents(long upTo) {
    plugins.deleteEvents(upTo);
  }

  /**
   * Deletes all snapshots up to this sequence number. The actor receives the result as a signal.
   */
  public void deleteSnapshots(long upTo) {
    plugins.deleteSnapshots(0, upTo);
  }
}
