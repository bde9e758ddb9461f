package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks which nodes seem unavailable, by the failure detector and by timeouts. It decides whom to
 * try first and when to store a hint, never who counts towards a quorum.
 */
final class SuspectedNodes {

  private final SortedSet<NodeId> unhealthy = new TreeSet<>();
  private final SortedSet<NodeId> silent = new TreeSet<>();

  void unhealthy(NodeId node) {
    unhealthy.add(node);
  }

  void healthy(NodeId node) {
    unhealthy.remove(node);
    silent.remove(node);
  }

  /** Records a timeout. */
  void silent(NodeId node) {
    silent.add(node);
  }

  /** Records a reply. Only the failure detector can declare an unhealthy node healthy. */
  void heard(NodeId node) {
    silent.remove(node);
  }

  boolean isAway(NodeId node) {
    return unhealthy.contains(node) || silent.contains(node);
  }

  /**
   * Chooses the replica that takes a write first: this node if possible, else the first available
   * one.
   */
  NodeId first(List<NodeId> replicas, NodeId self) {
    return replicas.stream()
        .min(Comparator.comparingInt(replica -> replica.equals(self) ? 0 : isAway(replica) ? 2 : 1))
        .orElseThrow();
  }
}
