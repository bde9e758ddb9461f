package dev.troupe.consensus.quorum;

import dev.troupe.core.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * A quorum of voters that have different numbers of votes (Gifford 1979, weighted voting).
 *
 * <p>Any two quorums intersect if more than half of all votes are needed, as with {@link
 * #majority}. With fewer, it is the rule of one phase, which {@link Flexible} checks against the
 * other phase.
 *
 * @param weights the votes of each node, 0 to {@value #MOST_VOTES}. A node with 0 votes is an
 *     observer, which never counts
 * @param needed the number of votes in a quorum, from 1 to the total
 */
public record Weighted(SortedMap<NodeId, Integer> weights, long needed) implements Quorum {

  /** The maximum weight of one node, so that no sum overflows. */
  public static final int MOST_VOTES = 1_000_000;

  /**
   * @throws IllegalArgumentException if a weight or the number of votes needed is out of range
   */
  public Weighted {
    weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    weights.forEach(
        (node, votes) -> {
          if (votes < 0 || votes > MOST_VOTES) {
            throw new IllegalArgumentException(
                "%s has %d votes: use 0 to %d".formatted(node, votes, MOST_VOTES));
          }
        });
    long all = total(weights);
    if (all == 0) {
      throw new IllegalArgumentException(
          "nobody in " + weights + " has a vote: give at least one voter a weight above 0");
    }
    if (needed < 1 || needed > all) {
      throw new IllegalArgumentException(
          "%d votes are needed and there are %d: use 1 to %d".formatted(needed, all, all));
    }
  }

  /** Returns the rule that needs more than half of all votes. */
  public static Weighted majority(SortedMap<NodeId, Integer> weights) {
    return new Weighted(weights, total(weights) / 2 + 1);
  }

  /**
   * Returns the rule that needs any {@code needed} of these voters.
   *
   * @throws IllegalArgumentException if a voter is listed twice, or there are too few voters
   */
  public static Weighted count(Collection<NodeId> voters, int needed) {
    var weights = new TreeMap<NodeId, Integer>();
    for (NodeId voter : voters) {
      if (weights.put(voter, 1) != null) {
        throw new IllegalArgumentException("a voter is named twice in " + voters);
      }
    }
    return new Weighted(weights, needed);
  }

  @Override
  public SortedSet<NodeId> voters() {
    var voters = new TreeSet<>(weights.keySet());
    voters.removeIf(node -> weights.get(node) == 0);
    return Collections.unmodifiableSortedSet(voters);
  }

  @Override
  public boolean isMetBy(SortedSet<NodeId> nodes) {
    return votes(nodes) >= needed;
  }

  @Override
  public long reached(ToLongFunction<NodeId> value) {
    var furthest = voters().stream().sorted(Comparator.comparingLong(value).reversed()).toList();
    return value.applyAsLong(completing(furthest).getLast());
  }

  /** In the worst case, the voters with the most votes fail first. */
  @Override
  public int margin(SortedSet<NodeId> up) {
    List<Integer> heaviest =
        up.stream()
            .map(node -> weights.getOrDefault(node, 0))
            .sorted(Comparator.reverseOrder())
            .toList();
    long left = votes(up);
    int lost = 0;
    while (left >= needed) {
      left -= heaviest.get(lost++);
    }
    return lost - 1;
  }

  private long votes(SortedSet<NodeId> nodes) {
    return nodes.stream().mapToLong(node -> weights.getOrDefault(node, 0)).sum();
  }

  private static long total(SortedMap<NodeId, Integer> weights) {
    return weights.values().stream().mapToLong(votes -> votes).sum();
  }
}
