package dev.troupe.consensus.quorum;

import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Two quorums, one of each rule, that share no voter: the counterexample to a pair of rules. */
record Disjoint(SortedSet<NodeId> one, SortedSet<NodeId> other) {

  /** The search is exponential, and no practical group has more voters. */
  static final int MAX_VOTERS = 15;

  /**
   * Searches all ways to split the voters in two, pruning the splits that cannot be quorums.
   *
   * @return a minimal pair, from which no voter can be removed; empty if every quorum of one rule
   *     intersects every quorum of the other
   * @throws IllegalArgumentException if there are more than {@value #MAX_VOTERS} voters
   */
  static Optional<Disjoint> find(Quorum rule, Quorum otherRule) {
    var voters = new TreeSet<>(rule.voters());
    voters.addAll(otherRule.voters());
    if (voters.size() > MAX_VOTERS) {
      throw new IllegalArgumentException(
          "%d voters are too many to check that their quorums intersect: use %d at most"
              .formatted(voters.size(), MAX_VOTERS));
    }
    return find(rule, new TreeSet<>(), otherRule, new TreeSet<>(), List.copyOf(voters));
  }

  private static Optional<Disjoint> find(
      Quorum rule,
      TreeSet<NodeId> one,
      Quorum otherRule,
      TreeSet<NodeId> other,
      List<NodeId> undecided) {
    if (!rule.isMetBy(with(one, undecided)) || !otherRule.isMetBy(with(other, undecided))) {
      return Optional.empty();
    }
    if (undecided.isEmpty()) {
      return Optional.of(
          new Disjoint(
              new TreeSet<>(rule.preferred(List.copyOf(one))),
              new TreeSet<>(otherRule.preferred(List.copyOf(other)))));
    }
    var next = undecided.subList(0, 1);
    var rest = undecided.subList(1, undecided.size());
    return find(rule, with(one, next), otherRule, other, rest)
        .or(() -> find(rule, one, otherRule, with(other, next), rest));
  }

  private static TreeSet<NodeId> with(TreeSet<NodeId> nodes, List<NodeId> more) {
    var all = new TreeSet<>(nodes);
    all.addAll(more);
    return all;
  }
}
