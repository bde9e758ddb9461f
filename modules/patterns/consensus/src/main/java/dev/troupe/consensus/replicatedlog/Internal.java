package dev.troupe.consensus.replicatedlog;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Leadership;
import dev.troupe.core.node.NodeId;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** The messages that a replicator receives from itself and from other actors of its node. */
@API(status = API.Status.INTERNAL)
public sealed interface Internal extends ReplicatedLog.Command {

  /** The data that a recovery found missing. */
  enum Loss {
    NONE,
    /** The journal was emptied, or truncated by a repair. */
    LAST_EVENTS,
    /** The snapshot that the remaining events continue is gone. */
    SNAPSHOT
  }

  /**
   * The state that was recovered from disk.
   *
   * @param sequenceNr the sequence number before that of the next event
   */
  record Recovered(StoredLog.Image stored, long sequenceNr, Loss loss) implements Internal {}

  /** All events up to this number are on disk. */
  record Stored(long upTo) implements Internal {}

  /** The snapshot at this index is on disk. */
  record SnapshotSaved(long index) implements Internal {}

  /**
   * Committed entries from the disk.
   *
   * @param previousTerm the term of the entry before {@code from}
   * @param entries empty if the disk no longer has them
   */
  record Loaded(NodeId follower, long from, long previousTerm, List<Entry> entries)
      implements Internal {}

  record SnapshotFailed(String why) implements Internal {}

  /** The log store has stopped, usually because a write failed. */
  record StoreEnded() implements Internal {}

  /** A deadline may have passed. */
  record Wakeup() implements Internal {}

  /** Replaces this node's {@link AwaitedTopics}. */
  record AwaitTopics(List<String> topics) implements Internal {}

  /** Makes a leader send its heartbeats now. See {@link SharedHeartbeats}. */
  record Beat() implements Internal {}

  /** A command whose resulting heartbeats, or responses to them, are offered to a round. */
  record InRound(ReplicatedLog.Command command, HeartbeatRound round) implements Internal {}

  /**
   * Marks the end of a batch: all messages that were in the mailbox before it have been handled.
   */
  record Flush() implements Internal {}

  record Unsubscribe(ActorRef<Leadership> subscriber) implements Internal {}

  /** Admits {@code LogAccess.Run}: a sealed type cannot permit one of another package. */
  non-sealed interface Access extends Internal {}

  /** Reads compacted entries for {@code LogAccess}. */
  record Load(Effect.Load range, ActorRef<Loaded> replyTo) implements Internal {}
}
