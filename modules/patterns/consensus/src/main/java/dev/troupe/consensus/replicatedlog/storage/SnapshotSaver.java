package dev.troupe.consensus.replicatedlog.storage;

import dev.troupe.consensus.replicatedlog.Internal.SnapshotFailed;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.StoredLog;
import dev.troupe.consensus.replicatedlog.Taken;
import dev.troupe.pekko.PluginAccess;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.SaveSnapshotFailure;

/**
 * Serializes, verifies and saves one snapshot while the log store goes on writing. An {@code
 * EventSourcedBehavior} that saves its own state would handle no commands in the meantime.
 */
final class SnapshotSaver {

  private SnapshotSaver() {}

  /**
   * @param sequenceNr the sequence number of the last event in the image
   * @param image the stored state, including the log before the snapshot
   * @param onSaved receives the snapshot once it is durable
   * @param replicator is notified of failure
   */
  static Behavior<Object> create(
      PluginAccess plugins,
      long sequenceNr,
      StoredLog.Image image,
      Taken taken,
      Consumer<Snapshot> onSaved,
      ActorRef<ReplicatedLog.Command> replicator) {
    return Behaviors.setup(
        context -> {
          Snapshot snapshot;
          try {
            snapshot = taken.whole();
          } catch (RuntimeException e) {
            replicator.tell(
                new SnapshotFailed(
                    "the state machine could not serialize the snapshot or read it back; check its serialization: "
                        + e));
            return Behaviors.stopped();
          }
          var form = StoredLog.of(image).compactTo(snapshot).image();
          plugins.replyingTo(context).saveSnapshot(sequenceNr, form);
          return Behaviors.receiveMessage(
              response -> {
                if (response instanceof SaveSnapshotFailure failure) {
                  replicator.tell(new SnapshotFailed(failure.cause().getMessage()));
                } else {
                  onSaved.accept(snapshot);
                }
                return Behaviors.stopped();
              });
        });
  }
}
