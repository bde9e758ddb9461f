package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.core.node.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives the vote back to a voter that returned with another journal, usually an empty disk.
 *
 * <p>The lost journal may have acknowledged entries and cast votes that the new one knows nothing
 * about. The leader therefore waits for a <em>barrier</em>: an entry that it appended after it
 * first heard from the new journal. When the new journal has the barrier, it has everything that
 * the lost one acknowledged. Every candidate that the lost journal voted for asked with a log that
 * lacks the barrier, so once the other voters have it, none of those candidates can still win. Only
 * then does the leader record the new journal in the configuration.
 *
 * <p>Until then, the votes of the new journal do not count, and its acknowledgements count only
 * together with other voters that intersect every election quorum. A deposed leader that it follows
 * can therefore commit nothing, and cannot re-admit it either: the voters that must acknowledge the
 * barrier include one that is in the later term. None of this depends on clocks or message delays.
 *
 * <p>The set of voters never changes, so this works under every quorum rule, and a new leader can
 * start over at any point. It needs a leader, and journals without a vote cannot elect one.
 */
record Readmission(Server server, Replication replication, MembershipChange change) {

  /**
   * Takes the next step for each such voter. The leader must have committed in its term, and no
   * configuration change may be in progress.
   */
  void advance(long now) {
    List<NodeId> replaced = replication.replaced();
    if (replaced.isEmpty()) {
      return;
    }
    var identities = new TreeMap<>(server.members().identities());
    for (NodeId node : replaced) {
      Progress voter = replication.of(node);
      if (server.log.lastIndex() < voter.barrier()) {
        server.append(new Entry.Blank(), now);
      } else if (voter.match() >= voter.barrier() && voidsOldVotes(voter.barrier(), replaced)) {
        identities.put(node, voter.identity());
        server.report("voter-readmitted", "voter", node.name());
      }
    }
    var next = server.members().identifiedBy(identities);
    if (!next.equals(server.members())) {
      change.append(next);
    }
  }

  /** Whether no candidate whose log lacks the barrier can be elected any more. */
  private boolean voidsOldVotes(long barrier, List<NodeId> replaced) {
    var mayVoteForOne = new TreeSet<>(server.members().voters());
    mayVoteForOne.removeIf(node -> !replaced.contains(node) && replication.stored(node) >= barrier);
    // If only lost journals are left, the candidate itself would be one of them.
    return replaced.containsAll(mayVoteForOne) || !server.electing().isMetBy(mayVoteForOne);
  }
}
