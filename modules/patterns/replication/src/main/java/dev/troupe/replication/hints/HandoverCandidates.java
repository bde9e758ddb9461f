package dev.troupe.replication.hints;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.Directory;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the nodes that take over the hints of a leaving node. Not thread-safe. */
final class HandoverCandidates {

  private final NodeId self;
  private final Directory directory;
  private final SortedSet<NodeId> away = new TreeSet<>();

  HandoverCandidates(NodeId self, Directory directory) {
    this.self = self;
    this.directory = directory;
  }

  void away(NodeId node) {
    away.add(node);
  }

  void back(NodeId node) {
    away.remove(node);
  }

  /**
   * Returns the healthy candidates, best first. The target itself is best, since it then needs no
   * hint. The others follow in ring order after this node, so that leaving nodes do not all choose
   * the same one.
   */
  List<NodeId> of(NodeId target) {
    var ring = List.copyOf(directory.nodes());
    int here = ring.indexOf(self);
    var others =
        IntStream.rangeClosed(1, ring.size())
            .mapToObj(i -> ring.get((here + i) % ring.size()))
            .filter(node -> !node.equals(self) && !node.equals(target));
    return Stream.concat(Stream.of(target), others).filter(node -> !away.contains(node)).toList();
  }
}
