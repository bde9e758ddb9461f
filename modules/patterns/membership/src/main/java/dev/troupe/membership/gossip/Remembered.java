package dev.troupe.membership.gossip;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import java.util.List;

/**
 * The event with what a member needs after a restart. Each supersedes the earlier ones.
 *
 * @param lastPosition the highest position in the join order that the member has seen
 * @param members other members that have not left, sorted
 */
record Remembered(long incarnation, long lastPosition, List<NodeId> members)
    implements Wire, GossipJournal.Command {
  /** One running member is enough to rejoin, so a large cluster is not stored in full. */
  static final int MAX_MEMBERS = 32;

  static final Remembered NOTHING = new Remembered(0, 0, List.of());
}
