package dev.troupe.scenarios.fencing;

import dev.troupe.coordination.fencing.Fence;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.core.node.NodeId;

/** Tracks the highest token like a fence, but accepts older tokens too. */
record OpenGate(FencingToken highest, NodeId holder) implements Fence {

  static Fence lowered() {
    return new OpenGate(Fence.lowered().highest(), Fence.lowered().holder());
  }

  @Override
  public Passage pass(FencingToken token, NodeId by) {
    return token.compareTo(highest) > 0 ? Passage.RAISE : Passage.OPEN;
  }

  @Override
  public Fence raised(FencingToken token, NodeId by) {
    return new OpenGate(token, by);
  }
}
