package dev.troupe.coordination.fencing;

import dev.troupe.core.node.NodeId;

/** Decides whether a request with a fencing token may take effect on a resource. Immutable. */
public interface Fence {

  /** The decision about a request. */
  enum Passage {
    /** The token is the highest, and the request comes from its holder. */
    OPEN,
    /** The token is higher than all before. Persist it, and then apply the request. */
    RAISE,
    /** The token is lower than the highest, or belongs to another node. Reject the request. */
    STALE
  }

  Passage pass(FencingToken token, NodeId by);

  /** Returns the fence after this token has been persisted. */
  Fence raised(FencingToken token, NodeId by);

  /** Returns the highest token that has been persisted. */
  FencingToken highest();

  /** Returns the node that raised the highest token. */
  NodeId holder();

  /** Returns a fence that has seen no token. */
  static Fence lowered() {
    return new HighestToken(FencingToken.NONE, new NodeId("-"));
  }
}
