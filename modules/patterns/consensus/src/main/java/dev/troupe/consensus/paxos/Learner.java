package dev.troupe.consensus.paxos;

import dev.troupe.consensus.paxos.Paxos.Proposal;
import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.core.node.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The acceptances that this node knows of ("Paxos Made Simple" §2.3). This state is volatile.
 *
 * @param newest the newest proposal that each voter has accepted
 */
record Learner(SortedMap<NodeId, Proposal> newest) {
  static final Learner BLANK = new Learner(Collections.emptySortedMap());

  Learner heard(NodeId voter, Proposal accepted) {
    var more = new TreeMap<>(newest);
    more.merge(
        voter,
        accepted,
        (a, b) -> a.ballot().compareTo(b.ballot()) >= 0 ? a : b); // messages can be reordered
    return new Learner(Collections.unmodifiableSortedMap(more));
  }

  /**
   * Returns the value that a quorum has accepted in a single ballot. Acceptances from different
   * ballots choose nothing, because a newer ballot may have seen none of them.
   */
  Optional<String> learned(Quorum quorum) {
    for (Proposal proposal : newest.values()) {
      var voters = new TreeSet<>(newest.keySet());
      voters.removeIf(voter -> !newest.get(voter).equals(proposal));
      if (quorum.isMetBy(voters)) {
        return Optional.of(proposal.value());
      }
    }
    return Optional.empty();
  }
}
