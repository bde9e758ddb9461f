package dev.troupe.replication.partition;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Decides which partitions a node takes over. Each node plans only for itself. */
@FunctionalInterface
public interface Plan {

  /** A partition and its next replicas. */
  record Move(int partition, List<NodeId> next) {}

  /**
   * Returns the next move to this node, if any.
   *
   * @param table the replicas of every partition
   * @param staying the nodes that share the partitions, including this one. All others in the table
   *     are leaving
   */
  Optional<Move> next(NodeId self, SortedMap<Integer, Homes> table, SortedSet<NodeId> staying);

  /**
   * Moves as little as possible. A node takes the partitions of leaving nodes, and then takes from
   * the fullest nodes until its share is even.
   */
  static Optional<Move> fewestMoves(
      NodeId self, SortedMap<Integer, Homes> table, SortedSet<NodeId> staying) {
    Map<NodeId, Integer> loads = new TreeMap<>();
    staying.forEach(node -> loads.put(node, 0));
    table.values().forEach(it -> it.next().forEach(node -> loads.merge(node, 1, Integer::sum)));
    int mine = loads.get(self);
    int all = loads.values().stream().mapToInt(Integer::intValue).sum();
    var donors = new ArrayList<>(loads.keySet());
    boolean hasCapacity = (mine - 1) * staying.size() < all;
    donors.removeIf(node -> staying.contains(node) ? loads.get(node) <= mine + 1 : !hasCapacity);
    donors.sort(Comparator.comparing(staying::contains).thenComparing(node -> -loads.get(node)));
    for (NodeId donor : donors) {
      for (var entry : from(self, table, staying)) {
        var replicas = entry.getValue();
        boolean isFree = !replicas.isMoving() || !staying.contains(donor) && replicas.isNew(donor);
        if (isFree && replicas.next().contains(donor) && !replicas.all().contains(self)) {
          return Optional.of(new Move(entry.getKey(), replaced(replicas.next(), donor, self)));
        }
      }
    }
    return Optional.empty();
  }

  /** Each node starts at a different partition, so that they rarely compete for the same one. */
  private static List<Map.Entry<Integer, Homes>> from(
      NodeId self, SortedMap<Integer, Homes> table, SortedSet<NodeId> staying) {
    int first = staying.headSet(self).size() * table.size() / staying.size();
    var order = new ArrayList<>(table.tailMap(first).entrySet());
    order.addAll(table.headMap(first).entrySet());
    return order;
  }

  private static List<NodeId> replaced(List<NodeId> replicas, NodeId old, NodeId by) {
    return replicas.stream().map(replica -> replica.equals(old) ? by : replica).toList();
  }
}
