/**
 * The Pekko extension {@link dev.troupe.consensus.extension.Consensus}: leader election and
 * replicated state machines. Each name is a Raft group of its own, whose log is in the node's
 * embedded journal. The protocols underneath are {@code replicatedlog} and {@code state}.
 *
 * <p><b>Retries.</b> A request that is at a silent member is sent again after {@code resend-after}
 * if another member leads. Its command is still applied at most once.
 *
 * <p><b>Large states.</b> A batch of commands serializes and reads back only the entries that it
 * has changed in large maps, lists and sets. A query parses only the entries that have changed
 * since the last query on its voter. Each batch still compares one reference per entry, refills the
 * collections, and copies and checksums the JSON.
 *
 * <p><b>Messages per commit.</b> The leader sends entries at once to the followers that a quorum
 * needs. Under load, the others get them in batches, up to 10 ms later ({@link
 * dev.troupe.consensus.replicatedlog.StateMachine#spareLag}). A follower learns of a commit with
 * its next entries or heartbeat, unless a query on its node is waiting for that commit: a watch, an
 * idle worker, or a caller in a lock's queue. Followers report to the leader what they are waiting
 * for, which takes one round trip when a query begins. Among three voters, a commit that is not
 * batched takes four messages. It takes six if queries on both followers are waiting for it, or if
 * the followers run an older release.
 */
package dev.troupe.consensus.extension;
