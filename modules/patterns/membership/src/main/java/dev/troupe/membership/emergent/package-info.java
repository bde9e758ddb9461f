/**
 * <b>Emergent Leader</b> (Joshi, <i>Emergent Leader</i>; the oldest node in JGroups, Hazelcast and
 * Akka's cluster singleton).
 *
 * <p><b>The problem.</b> Some work is best done by one member, is harmless if two do it for a
 * while, and does not justify an election with a majority and durable votes.
 *
 * <p><b>The guarantee.</b> The oldest member that is up is the leader: the one with the lowest
 * position in the join order, with ties broken by id. The position is part of each member's gossip
 * entry, so once gossip has converged, all members agree without any extra message. A new member
 * never takes over, because it takes a position after all members that it knows. Neither does a
 * restarted leader, which joins again.
 *
 * <p><b>Not guaranteed.</b> There is no fencing and no quorum. Two members can lead at once until
 * gossip converges, and for the duration of a partition. A paused leader does not know what it
 * missed. If that can do harm, use {@code dev.troupe.consensus.replicatedlog} and {@code
 * dev.troupe.coordination.fencing}.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.membership.emergent.Emergent}: {@code Subscribe} delivers
 * the leader and every change, and {@code GetLeader} replies once. No messages cross nodes; the
 * actor subscribes to {@link dev.troupe.membership.gossip.GossipKeeper}.
 *
 * <p><b>Trace.</b> {@code emergent-leader}, when this node's view of the leader changes.
 *
 * <p><b>Persisted.</b> Nothing. <b>Settings.</b> None.
 *
 * <p><b>Scenario.</b> {@code churn}.
 *
 * <p><b>Starting during a partition.</b> A member whose disk lacks the latest join order has to
 * estimate its position. If its clock is behind, or all its contacts have restarted with it, it can
 * displace the leader when the partition heals. A node that no contact answers waits for {@code
 * troupe.gossip.join-timeout} (10 s), and then starts its own cluster and leads it.
 */
package dev.troupe.membership.emergent;
