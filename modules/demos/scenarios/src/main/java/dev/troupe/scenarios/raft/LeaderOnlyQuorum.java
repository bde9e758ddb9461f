package dev.troupe.scenarios.raft;

import dev.troupe.consensus.quorum.Majority;
import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.core.node.NodeId;
import java.util.SortedSet;
import java.util.function.ToLongFunction;

/**
 * A quorum rule under which a leader, once elected by a majority, commits alone.
 *
 * @param electorate the rule for elections
 */
record LeaderOnlyQuorum(Majority electorate) implements Quorum {

  @Override
  public SortedSet<NodeId> voters() {
    return electorate.voters();
  }

  @Override
  public boolean isMetBy(SortedSet<NodeId> nodes) {
    return electorate.isMetBy(nodes);
  }

  /** The maximum is the leader's own position. */
  @Override
  public long reached(ToLongFunction<NodeId> value) {
    return voters().stream().mapToLong(value).max().orElseThrow();
  }

  @Override
  public int margin(SortedSet<NodeId> up) {
    return electorate.margin(up);
  }
}
