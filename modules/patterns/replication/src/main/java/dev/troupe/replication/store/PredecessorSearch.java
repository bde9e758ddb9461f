package dev.troupe.replication.store;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The search for a replica that has a session's previous write, and can therefore replace it.
 *
 * <p>The replicas are probed first, and only one that has replied is sent the new write. An
 * unavailable one might apply it later, so after sending it there, no other could be tried.
 */
final class PredecessorSearch {
  private final List<NodeId> lacking = new ArrayList<>();
  private final List<NodeId> available = new ArrayList<>();
  private boolean isOverdue;

  /** Records that the replica does not have the previous write. Returns whether it is the first. */
  boolean lacks(NodeId replica) {
    lacking.add(replica);
    return lacking.size() == 1;
  }

  /** Records the reply to a probe. */
  void replied(NodeId replica) {
    available.add(replica);
  }

  /** Records that the replicas that have not replied count as unavailable from now on. */
  void overdue() {
    isOverdue = true;
  }

  /** Returns those of the replicas that may have the previous write. */
  List<NodeId> candidates(Tally tally) {
    return tally.current().stream().filter(it -> !lacking.contains(it)).toList();
  }

  /** Returns an available replica that may have the previous write. */
  Optional<NodeId> next(Tally tally) {
    return candidates(tally).stream().filter(available::contains).findFirst();
  }

  /**
   * Returns whether to write without replacing the previous write. If no replica has it, it was
   * lost or collected. If only unavailable ones may have it, it stays as a sibling; that is
   * accepted only if the others can meet the level, so never between overlapping quorums.
   */
  boolean isHopeless(Tally tally) {
    return candidates(tally).isEmpty()
        || isOverdue && (tally.level() == Level.SLOPPY || tally.isEnough(lacking));
  }
}
