package dev.troupe.scenarios.store;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.partition.Plan.Move;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Places a partition's first replica by its number modulo the node count, and the others on the
 * following nodes.
 */
final class Modulo {

  private Modulo() {}

  static Optional<Move> next(
      NodeId self, SortedMap<Integer, Homes> table, SortedSet<NodeId> staying) {
    var nodes = List.copyOf(staying);
    for (var entry : table.entrySet()) {
      int partition = entry.getKey();
      var now = entry.getValue().next();
      var wanted = new ArrayList<NodeId>();
      for (int i = 0; i < now.size(); i++) {
        wanted.add(nodes.get((partition + i) % nodes.size()));
      }
      if (!entry.getValue().isMoving() && wanted.contains(self) && !now.contains(self)) {
        int unwanted = 0;
        while (wanted.contains(now.get(unwanted))) {
          unwanted++;
        }
        var next = new ArrayList<>(now);
        next.set(unwanted, self);
        return Optional.of(new Move(partition, next));
      }
    }
    return Optional.empty();
  }
}
