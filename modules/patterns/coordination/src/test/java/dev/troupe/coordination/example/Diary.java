package dev.troupe.coordination.example;

import dev.troupe.coordination.fencing.Fence;
import dev.troupe.coordination.fencing.FencingToken;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A resource that only the newest leader writes to. */
final class Diary {

  final List<String> lines = new ArrayList<>();
  private Fence fence = Fence.lowered();

  /** Returns whether the line was written. */
  boolean write(FencingToken token, NodeId leader, String line) {
    switch (fence.pass(token, leader)) {
      case STALE -> {
        return false; // a newer leader exists: reject the old leader's write
      }
      case RAISE -> {
        // Persist the token before the new leader's first write, so that it survives a restart.
        fence = fence.raised(token, leader);
      }
      case OPEN -> {}
    }
    lines.add(line);
    return true;
  }
}
