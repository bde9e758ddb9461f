package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.Optional;

/** An action that the coordinator's state requests. Actions are carried out in order. */
sealed interface Effect {

  /**
   * Sends a write to the replica that assigns its dot.
   *
   * @param written the session's previous write, which this one replaces
   */
  record SendUpdate(
      NodeId replica,
      long request,
      String key,
      Content content,
      VersionVector seen,
      Optional<Dot> written)
      implements Effect {

    SendUpdate(NodeId replica, long request, String key, Content content, VersionVector seen) {
      this(replica, request, key, content, seen, Optional.empty());
    }

    SendUpdate to(NodeId other) {
      return new SendUpdate(other, request, key, content, seen, written);
    }
  }

  record SendMerge(NodeId replica, long request, String key, Siblings<Content> state)
      implements Effect {}

  /**
   * @param brief whether a digest may be returned in the place of a large value
   */
  record SendFetch(NodeId replica, long request, String key, boolean brief) implements Effect {}

  /** Checks that a replica is available, with a read that no epoch rejects. */
  record Probe(NodeId replica, long request, String key) implements Effect {}

  /** Retries the request shortly, because a replica rejected it as outdated. */
  record Again(long request, NodeId refusedBy) implements Effect {}

  /** Replies to the client; once per request. */
  record Answer(long request, Store.Reply reply) implements Effect {}

  /** Stores a hint on a stand-in, which counts towards a sloppy quorum once it is persisted. */
  record StandIn(NodeId standIn, NodeId replica, long request, String key, Siblings<Content> state)
      implements Effect {}

  /** Stores a hint on this node. The request is notified when it is persisted. */
  record Hint(NodeId replica, long request, String key, Siblings<Content> state)
      implements Effect {}
}
