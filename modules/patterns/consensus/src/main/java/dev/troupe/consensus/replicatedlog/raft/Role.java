package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.core.node.NodeId;
import java.util.Optional;

/**
 * A member's role, with its volatile state. Each method returns the next role. Times are
 * nanoseconds on this node's monotonic clock.
 */
sealed interface Role permits Following, Candidacy, Leading {

  ReplicatedLog.Role name();

  /** The leader of this term, if it is known. */
  Optional<NodeId> leader();

  /** Returns when {@link #wakeup} must be called next. */
  long wakeAt();

  /** Handles the deadlines that have passed. */
  Role wakeup(long now);

  /** Handles a message of this member's current term. */
  Role receive(Letter letter, long now);

  Role request(Request request, long now);

  /** Called after a write to this member's disk has completed. */
  Role stored(long now);

  /** Ends a batch of messages: writes and sends what they have produced. */
  default Role flush(long now) {
    return this;
  }

  /** Whether {@link #flush} has something to do. */
  default boolean wantsFlush() {
    return false;
  }

  /** Called when the role ends. Replies to its pending requests. */
  void leave(long now);

  /**
   * Impossible while votes are durable and each counts once, but it must be visible if it happens.
   */
  static void reportRival(Server server, NodeId known, NodeId rival) {
    server.report(
        "two-leaders-in-one-term",
        "generation",
        server.term(),
        "known",
        known.name(),
        "claims",
        rival.name());
  }
}
