package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import java.util.List;

/**
 * A rack or a data centre.
 *
 * @param nodes those in this node's zone; empty if there are no zones
 */
record Zone(List<NodeId> nodes) {

  /** Treats all nodes as near. */
  static final Zone NONE = new Zone(List.of());

  boolean isNear(NodeId node) {
    return nodes.isEmpty() || nodes.contains(node);
  }

  /** Returns the replicas in this zone, or all of them if it has none. */
  List<NodeId> nearOf(List<NodeId> replicas) {
    var near = replicas.stream().filter(this::isNear).toList();
    return near.isEmpty() ? replicas : near;
  }
}
