/**
 * Fast failover: the journal's majority decides which members of the Pekko cluster are downed.
 *
 * <p><b>The problem.</b> A split brain resolver decides on both sides of a partition without
 * communication, so it must wait until both have surely seen the same partition, and then until the
 * losing side has surely stopped. Its surviving side may be the one that cannot write.
 *
 * <p><b>The design.</b> Only the leader of the journal's first group decides. It commits the
 * decision to that group's log before Pekko learns of it. A decision names the previous one, so a
 * leader that was itself downed cannot down others. Every node reads the decisions once per second.
 * Nothing waits for a downed node to stop, because an entity's recovery fences its predecessor.
 *
 * <p><b>Guarantees.</b> No member is downed without a majority of the first group, and no decision
 * takes that majority away. A replaced entity cannot write to the journal.
 *
 * <p><b>Not guaranteed.</b> That an entity or singleton runs only once at every moment. Protect
 * effects outside the journal with {@link dev.troupe.clusterjournal.FencingToken}.
 *
 * <p><b>Persisted.</b> The uids of the most recently downed members, from feature level 2.
 */
package dev.troupe.clusterjournal.failover;
