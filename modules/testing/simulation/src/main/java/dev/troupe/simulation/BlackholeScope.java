package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The links that a {@link Fault#BLACKHOLE} affects: those between two sets of nodes. */
record BlackholeScope(List<NodeId> one, List<NodeId> other) {

  /** Chooses one node, a partition, one link or all links, with equal probability. */
  static BlackholeScope choose(List<SimulatedNode> nodes, long seed) {
    var random = new SplittableRandom(seed);
    List<NodeId> ids = new ArrayList<>(nodes.stream().map(SimulatedNode::id).toList());
    Collections.shuffle(ids, random);
    return switch (ids.size() < 2 ? 0 : random.nextInt(4)) {
      case 0 -> split(ids, 1);
      case 1 -> split(ids, random.nextInt(1, ids.size()));
      case 2 -> split(ids.subList(0, 2), 1);
      default -> new BlackholeScope(ids, ids);
    };
  }

  private static BlackholeScope split(List<NodeId> ids, int at) {
    return new BlackholeScope(ids.subList(0, at), ids.subList(at, ids.size()));
  }
}
