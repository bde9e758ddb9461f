package dev.troupe.consensus.quorum;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * A rule that says which sets of the configured voters can make a decision. It obeys these laws:
 *
 * <ul>
 *   <li>Only voters count, and all voters together are a quorum.
 *   <li>A superset of a quorum is a quorum.
 *   <li>The result depends only on the given nodes, never on which nodes are reachable.
 * </ul>
 *
 * <p>Intersection is not a law of a single rule: any two {@link Majority} quorums share a voter,
 * but two sets of "two of five" need not. {@link Flexible} checks it for the rules of a protocol.
 */
public interface Quorum {

  /** Returns the nodes whose acknowledgements count. The set is not empty. */
  SortedSet<NodeId> voters();

  /** Returns whether these nodes are a quorum. */
  boolean isMetBy(SortedSet<NodeId> nodes);

  /**
   * Returns the largest value that a quorum has reached, such as Raft's commit index (§5.3) or the
   * time at which a lease was confirmed.
   *
   * @param value the value that each voter has reached. It is called only for voters
   */
  long reached(ToLongFunction<NodeId> value);

  /**
   * Returns how many of the nodes in {@code up} can fail, in the worst case, with the rest still a
   * quorum. At 0 the next failure may stop all decisions. At −1 the nodes are not a quorum now.
   */
  int margin(SortedSet<NodeId> up);

  /**
   * Returns the shortest prefix of {@code order} that is a quorum, or an empty list if there is
   * none. If the nodes respond in this order, its last node completes the quorum.
   */
  default List<NodeId> completing(List<NodeId> order) {
    var answered = new TreeSet<NodeId>();
    for (int i = 0; i < order.size(); i++) {
      answered.add(order.get(i));
      if (isMetBy(answered)) {
        return List.copyOf(order.subList(0, i + 1));
      }
    }
    return List.of();
  }

  /**
   * Returns a minimal quorum of the nearest nodes, to contact first. This is only a preference:
   * contact the others too if these do not respond in time.
   *
   * @param nearest the nodes, nearest first
   * @return the quorum in the same order; empty if the nodes are not a quorum
   */
  default List<NodeId> preferred(List<NodeId> nearest) {
    var asked = new ArrayList<>(completing(nearest));
    for (NodeId far : List.copyOf(asked).reversed()) {
      var others = new TreeSet<>(asked);
      others.remove(far);
      if (isMetBy(others)) {
        asked.remove(far);
      }
    }
    return List.copyOf(asked);
  }
}
