package dev.troupe.consensus.quorum;

import dev.troupe.core.node.NodeId;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Derives the {@link Quorum} for any set of voters, so that a group keeps one rule while its voters
 * change. Every election quorum must intersect every other election quorum and every commit quorum.
 */
@FunctionalInterface
public interface QuorumRule {

  /** More than half of the voters. */
  QuorumRule MAJORITY = new NamedRule.ByMajority();

  /**
   * Returns the quorum that commits entries and confirms a leader.
   *
   * @param voters not empty
   * @throws IllegalArgumentException with the reason, if this rule does not allow these voters
   */
  Quorum of(SortedSet<NodeId> voters);

  /**
   * Returns the quorum that elects a leader. By default it is the commit quorum.
   *
   * @param voters not empty
   * @throws IllegalArgumentException with the reason, if this rule does not allow these voters
   */
  default Quorum electing(SortedSet<NodeId> voters) {
    return of(voters);
  }

  /**
   * Returns a rule with a fixed commit quorum and the smallest safe election quorum (Howard, Malkhi
   * and Spiegelman 2016, Flexible Paxos). If two of five voters commit, four elect.
   *
   * @param commits the size of the commit quorum. If there are fewer voters, all of them are needed
   */
  static QuorumRule flexible(int commits) {
    return new NamedRule.ByCount(commits);
  }

  /**
   * Returns a rule that needs more than half of the current voters' total weight.
   *
   * @param weights the weight of each node that may ever vote. A node must have the same weight in
   *     consecutive configurations, or their quorums might not intersect
   */
  static QuorumRule weighted(SortedMap<NodeId, Integer> weights) {
    return new NamedRule.ByWeight(weights);
  }

  /**
   * Returns a majority rule that allows only voters whose placement survives the loss of any one
   * zone.
   *
   * @param zones the zone of each node that may ever vote
   */
  static QuorumRule zoned(SortedMap<NodeId, String> zones) {
    return new NamedRule.ByZone(zones);
  }
}
