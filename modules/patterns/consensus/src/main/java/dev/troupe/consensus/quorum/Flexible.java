package dev.troupe.consensus.quorum;

import java.util.Optional;

/**
 * The quorums of a protocol's two phases (Howard, Malkhi and Spiegelman 2016, Flexible Paxos;
 * Gifford 1979 for reads and writes). The first phase must find whatever the second made durable,
 * so every first-phase quorum must intersect every second-phase quorum. Nothing more is required:
 * small, fast commit quorums are possible at the cost of large, rarely used election quorums.
 *
 * @param first the quorum for reads, elections or prepare
 * @param second the quorum for writes, commits or accept
 */
public record Flexible(Quorum first, Quorum second) {

  /**
   * @throws IllegalArgumentException naming two quorums that do not intersect
   */
  public Flexible {
    refuse("the first phase", first, "the second", second);
  }

  /**
   * Uses one rule for both phases.
   *
   * @throws IllegalArgumentException naming two of its quorums that do not intersect
   */
  public static Flexible of(Quorum both) {
    return new Flexible(both, both);
  }

  /**
   * Checks these rules for a protocol whose candidates can share a term (Raft §5.2), and returns
   * them. Any two first-phase quorums must then intersect too, or a term could have two leaders.
   * Paxos does not need this, because its ballots carry the proposer's id.
   *
   * @throws IllegalArgumentException naming two quorums that could elect two leaders
   */
  public Flexible forTerms() {
    refuse("an election", first, "another", first);
    return this;
  }

  private static void refuse(String one, Quorum rule, String other, Quorum otherRule) {
    Optional<Disjoint> disjoint = Disjoint.find(rule, otherRule);
    if (disjoint.isPresent()) {
      throw new IllegalArgumentException(
          "the quorums do not intersect: %s suffices for %s and %s for %s, and they share no voter: use larger quorums"
              .formatted(disjoint.get().one(), one, disjoint.get().other(), other));
    }
  }
}
