/**
 * Cluster bootstrap: makes the listed nodes form one Pekko cluster, initially and after any
 * failure.
 *
 * <p><b>The problem.</b> Pekko lets the first of {@code pekko.cluster.seed-nodes} form a cluster
 * even when it merely cannot reach the others. That creates two clusters, which never merge. And
 * while the first seed node is down, the others cannot form one.
 *
 * <p><b>Guarantees.</b> A cluster is formed by the node for which more than half of the list vote
 * (or exactly half, including the first of the list). A node that finds a cluster joins it. If two
 * clusters form anyway, for example because a node was paused while the others restarted, the nodes
 * of the smaller one exit with code 255 and join the larger one when they restart. So after any
 * crashes, pauses and partitions, a majority of the list that is running and connected soon forms
 * one cluster. A member whose Distributed Data replicator has stopped, which Pekko can cause after
 * a quick restart, could never serve again and exits too.
 *
 * <p><b>Not guaranteed.</b> That there is only one cluster at every moment. Safety does not depend
 * on it, because voters and replicas are never inferred from cluster membership.
 *
 * <p><b>Settings.</b> Pekko's own: {@code pekko.cluster.seed-nodes}, the same list on every node;
 * {@code seed-node-timeout}, how long a majority waits for the rest of the list before it votes;
 * {@code split-brain-resolver.stable-after}, how long two clusters are seen before the smaller
 * exits.
 *
 * <p><b>Messages.</b> {@code Greeting}, four times per second to each listed node that is not a
 * reachable member of the sender's cluster. <b>Persisted.</b> Nothing.
 *
 * <p><b>Sources.</b> Pekko Management's Cluster Bootstrap, in which several nodes also agree before
 * one forms the cluster.
 */
package dev.troupe.node.formation;
