package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * The stored members of a member that has restarted without one of its former contacts.
 *
 * <p>The operator may be splitting the cluster, and one message to a stored member would join the
 * parts again. Or a contact was retired, the others happen to be down, and only the stored members
 * lead back. So the member leaves them alone, and stays joining, while it waits to meet any other
 * member. If it does, it has a cluster, and discards them.
 *
 * @param waitsUntil when the member falls back on the stored members
 */
record ChangedContacts(Remembered stored, long waitsUntil) {
  static final Duration WAIT = Duration.ofSeconds(30);

  /** An event of release 0.6.0 has no contacts. A member without any has none to wait for. */
  static boolean isAnyRemoved(Remembered stored, List<NodeId> contacts) {
    return !stored.members().isEmpty()
        && !contacts.isEmpty()
        && !contacts.containsAll(stored.contacts());
  }
}
