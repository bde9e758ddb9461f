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
 * <p><b>Slower cases.</b> Only the first group decides which side of a partition survives. If
 * another group's majority is on the losing side, its entities wait until the partition ends. A
 * shard whose node fails while it is being rebalanced moves only after {@code handoff-timeout} (15
 * s). The leader never downs itself, so non-voters that are cut off from it alone are downed. No
 * member is downed before the journal has first started.
 *
 * <p><b>Costs.</b> Total packet loss is tolerated for less time than a pause, because TCP backs
 * off: about 1 s, or 6 s with the slow profile. An entity whose shard moves has 10 s to stop
 * instead of 55 s. Remembered entities are written to a majority of the nodes, and a shard restarts
 * if that takes over 2 s. Nodes send up to five times as many heartbeats and gossip messages.
 * Several Pekko data centers are not supported. To start replacements later, set {@code
 * pekko.cluster.down-removal-margin}.
 *
 * <p><b>Persisted.</b> The uids of the most recently downed members, from feature level 2.
 *
 * <p><b>Who is downed.</b> The times are under {@code troupe.cluster-journal.downing}, and start
 * when the failure detector reports a member (after 1.5 s).
 *
 * <ul>
 *   <li>The leader cannot reach a member. The member is downed after {@code stable-after} (500 ms),
 *       or after a minute if it still responds to Raft.
 *   <li>The majority returns after an outage of 2 s or more (slow profile: 3 s). The other members
 *       have {@code reconnect-timeout} (6 s) to return.
 *   <li>A downed node restarts while one of its links is broken. It logs the link, and waits up to
 *       {@code troupe.cluster.max-join-delay} (2 minutes) before it joins. This needs formation
 *       without {@code seed-nodes}.
 *   <li>The network is partitioned. The side with the first group's majority survives, even if it
 *       is the smaller one. The others exit after the partition.
 *   <li>Two other members cannot reach each other, in one or both directions. One of them is downed
 *       after {@code cautious-stable-after} (4 s): the one with more broken links, else a
 *       non-voter, else the younger.
 *   <li>A member has joined or left in the last 10 s, or the leader itself was paused. Every
 *       decision waits for {@code cautious-stable-after}, so that the load of a failover causes no
 *       cascade. A silent member is then downed after about 5.5 s in all. The slow profile waits
 *       about 18.5 s, and does so for 30 s after a member has joined or left.
 *   <li>Downing would take away the first group's majority. Nobody is downed.
 *   <li>A lost majority returns at new addresses. The nodes join while their old members are
 *       unreachable, and then down those.
 *   <li>A lost majority returns at the same addresses, but another member stays unreachable. Pekko
 *       cannot admit the restarted nodes. The remaining members exit after {@code exit-after} (6
 *       s), and all form a new cluster.
 * </ul>
 */
package dev.troupe.clusterjournal.failover;
