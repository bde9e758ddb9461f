package dev.troupe.scenarios.raft;

import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.core.node.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;

/**
 * A plausible but flawed quorum rule.
 *
 * @param enough given all voters and a subset, whether the subset is a quorum
 */
record NaiveQuorum(
    SortedSet<NodeId> voters, BiPredicate<SortedSet<NodeId>, SortedSet<NodeId>> enough)
    implements Quorum {

  @Override
  public boolean isMetBy(SortedSet<NodeId> nodes) {
    var counted = new TreeSet<>(nodes);
    counted.retainAll(voters);
    return enough.test(voters, counted);
  }

  /** Adds the most advanced voters first, until they form a quorum. */
  @Override
  public long reached(ToLongFunction<NodeId> value) {
    List<NodeId> order =
        voters.stream().sorted(Comparator.comparingLong(value).reversed()).toList();
    List<NodeId> first = completing(order);
    return first.isEmpty() ? Long.MIN_VALUE : value.applyAsLong(first.getLast());
  }

  /** Only distinguishes whether there is a quorum; the twins need no exact margin. */
  @Override
  public int margin(SortedSet<NodeId> up) {
    return isMetBy(up) ? 0 : -1;
  }
}
