package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Consistent hashing with virtual nodes (Karger et al., "Consistent hashing and random trees", STOC
 * 1997). Each node has many positions on a ring of hashes, and a key belongs to the nodes that
 * follow it. Adding or removing a node moves only that node's share, spread over all others. Nodes
 * need to agree only on the list of names and weights.
 */
public final class HashRing {

  private final SortedMap<Long, NodeId> virtualNodes = new TreeMap<>();
  private final int nodes;

  /**
   * Creates a ring.
   *
   * @param virtualNodes the number of virtual nodes of each node. A hundred make shares even within
   *     a few percent; twice as many give twice the share
   * @throws IllegalArgumentException if there is no node, or one has no virtual node
   */
  public HashRing(Map<NodeId, Integer> virtualNodes) {
    if (virtualNodes.isEmpty()) {
      throw new IllegalArgumentException("A ring needs at least one node.");
    }
    this.nodes = virtualNodes.size();
    for (NodeId node : new TreeMap<>(virtualNodes).keySet()) {
      int count = virtualNodes.get(node);
      if (count < 1) {
        throw new IllegalArgumentException(
            "%s has %d virtual nodes: use 1 or more, or leave it out".formatted(node, count));
      }
      for (int i = 0; i < count; i++) {
        this.virtualNodes.put(MerkleTree.hash(node + "/" + i), node);
      }
    }
  }

  /**
   * Returns the key's replicas, in ring order.
   *
   * @param copies how many distinct nodes to return; all nodes if there are fewer
   */
  public List<NodeId> homes(String key, int copies) {
    var replicas = new ArrayList<NodeId>();
    long place = MerkleTree.hash(key);
    for (var half : List.of(virtualNodes.tailMap(place), virtualNodes.headMap(place))) {
      for (NodeId node : half.values()) {
        if (replicas.size() == Math.min(copies, nodes)) {
          return replicas;
        }
        if (!replicas.contains(node)) {
          replicas.add(node);
        }
      }
    }
    return replicas;
  }

  /** Returns {@link #homes(String, int)} under its standard name. */
  public List<NodeId> replicas(String key, int replicationFactor) {
    return homes(key, replicationFactor);
  }
}
