package dev.troupe.consensus.paxos;

import dev.troupe.core.node.NodeId;
import java.util.Comparator;

/**
 * Identifies an attempt to get a value chosen. Ballots are totally ordered, and no two proposers
 * share one. A proposer durably promises its own ballot before it sends it, so it never reuses one.
 *
 * @param round 1 or more
 * @param proposer the node that makes the attempt
 */
public record Ballot(long round, NodeId proposer) implements Comparable<Ballot> {
  private static final Comparator<Ballot> ORDER =
      Comparator.comparingLong(Ballot::round).thenComparing(Ballot::proposer);

  @Override
  public int compareTo(Ballot other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return round + "." + proposer;
  }
}
