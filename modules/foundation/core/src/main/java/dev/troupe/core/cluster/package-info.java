/**
 * Keeps a Pekko cluster whole: the listed nodes form one cluster, initially and after any failure,
 * and a member that cannot serve any more exits. The settings are under {@code troupe.cluster}.
 *
 * <p><b>The problem.</b> Pekko lets the first of {@code pekko.cluster.seed-nodes} form a cluster
 * even when it merely cannot reach the others. That creates two clusters, which never merge. And
 * while the first seed node is down, the others cannot form one.
 *
 * <p><b>Guarantees.</b> A cluster is formed by the node for which more than half of the list vote
 * (or exactly half, including the first of the list). A node that finds a cluster joins it, unless
 * that cluster knows no other node of its list or its disk. If two clusters form anyway, for
 * example because a node was paused while the others restarted, the nodes of the smaller one exit
 * with code 255 and join the larger one when they restart. So after any crashes, pauses and
 * partitions, a majority of the list that is running and connected soon forms one cluster.
 *
 * <p><b>The watchdog</b> makes a member exit in four states that Pekko never leaves:
 *
 * <ul>
 *   <li>It has joined, but cannot come up, because the other members have failed.
 *   <li>Its shard region has stopped, because its coordinator has lost its lease.
 *   <li>Its Distributed Data replicator has stopped, after mistaking the removal of the node's
 *       previous incarnation for its own.
 *   <li>It is the oldest member and has no shard coordinator, which it has handed over to a member
 *       of a previous cluster.
 * </ul>
 *
 * <p>Its setting also starts {@link dev.troupe.core.cluster.LinkWatch}.
 *
 * <p><b>With Pekko's split brain resolver.</b> {@code troupe.conf} and {@code troupe node} use
 * {@code keep-majority}, which works for any cluster size. In a partition just after a restart,
 * each side counts the members that it knows, so both can survive and an entity can run twice. At
 * most one side can write to each Raft group. If the cluster's size is fixed, {@code static-quorum}
 * with more than half of all nodes avoids this. If all links fail for more than about 20 s, the
 * resolver can down every node, and the restarted nodes form a new cluster.
 *
 * <p>If one link breaks, the resolver would down both ends after 20 s, so {@code LinkWatch} makes
 * one exit after 15 s: the one with more broken links, else a non-voter, else the younger. That
 * repeats until the link is repaired. Both ends still exit if another node or link has failed too,
 * or if they do not monitor each other, which is possible with more than ten members.
 *
 * <p>If two of three nodes stay down, the resolver downs the third too, because that is a minority.
 *
 * <p><b>Not guaranteed.</b> That there is only one cluster at every moment. Safety does not depend
 * on it, because voters and replicas are never inferred from cluster membership.
 *
 * <p><b>A planned shutdown</b> of the oldest member can take 23 s longer soon after another member
 * has left, because {@code SingletonMargin} waits for the {@code down-removal-margin} and for
 * gossip. A failed or downed node exits after 60 s even if a task of its shutdown blocks, and the
 * JVM's shutdown hooks then have 10 s. That deadline grows with the timeouts of Pekko's phases.
 *
 * <p><b>Settings.</b> The list is {@code troupe.voters}, or {@code pekko.cluster.seed-nodes} if
 * that is set. Two of Pekko's own apply: {@code seed-node-timeout}, how long a majority waits for
 * the rest of the list before it votes; {@code split-brain-resolver.stable-after}, how long two
 * clusters are seen before the smaller exits.
 *
 * <p><b>Other applications</b> may reuse an address of the list, which is why a node ignores a
 * cluster that knows none of its other voters. To keep applications apart in every case, use TLS
 * with a separate certificate authority for each cluster.
 *
 * <p><b>Messages.</b> {@code Greeting}, four times per second to each listed node that is not a
 * reachable member of the sender's cluster. <b>Persisted.</b> Nothing.
 *
 * <p><b>Sources.</b> Pekko Management's Cluster Bootstrap, in which several nodes also agree before
 * one forms the cluster.
 */
package dev.troupe.core.cluster;
