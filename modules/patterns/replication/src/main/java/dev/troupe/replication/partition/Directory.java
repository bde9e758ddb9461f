package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * This node's view of the placement of partitions. All its actors read it. Thread-safe, given one
 * writer.
 */
public final class Directory {

  private volatile SortedMap<Integer, Homes> table;
  private volatile SortedSet<NodeId> gone = new TreeSet<>();
  private volatile SortedSet<NodeId> leaving = new TreeSet<>();

  /**
   * Creates a directory.
   *
   * @param table the replicas of every partition, numbered from 0; empty if they are not known yet
   */
  public Directory(SortedMap<Integer, Homes> table) {
    this.table = Collections.unmodifiableSortedMap(new TreeMap<>(table));
  }

  /** Returns whether the placement is known. */
  public boolean isKnown() {
    return !table.isEmpty();
  }

  /** Returns the whole table. It is immutable, and a new instance after each change. */
  public SortedMap<Integer, Homes> table() {
    return table;
  }

  public Homes homes(int partition) {
    return table.get(partition);
  }

  /** Returns the nodes that store a partition or are receiving one. */
  public SortedSet<NodeId> nodes() {
    var nodes = new TreeSet<NodeId>();
    table.values().forEach(replicas -> nodes.addAll(replicas.all()));
    return nodes;
  }

  /** Returns the partitions that the node stores or is receiving, in order. */
  public List<Integer> partitionsOf(NodeId node) {
    return table.entrySet().stream()
        .filter(entry -> entry.getValue().all().contains(node))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the nodes that were declared permanently lost. */
  public SortedSet<NodeId> gone() {
    return gone;
  }

  /** Sets the nodes that are permanently lost. */
  public void gone(SortedSet<NodeId> nodes) {
    gone = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
  }

  /** Returns the nodes that were removed from the ring and no longer store any partition. */
  public SortedSet<NodeId> departed() {
    var departed = new TreeSet<>(leaving);
    departed.removeAll(nodes());
    return departed;
  }

  /** Sets the nodes that are leaving or were declared gone. */
  void leaving(SortedSet<NodeId> nodes) {
    leaving = new TreeSet<>(nodes);
  }

  /** Replaces the entries of these partitions. */
  public void put(Map<Integer, Homes> changed) {
    var next = new TreeMap<>(table);
    next.putAll(changed);
    table = Collections.unmodifiableSortedMap(next);
  }
}
