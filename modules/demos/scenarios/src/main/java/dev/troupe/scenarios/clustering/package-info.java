/**
 * Workloads that use Pekko Cluster Singleton and Cluster Sharding. Except for the carts, which use
 * the cluster journal, they write to an external database that every node can reach, even if it has
 * been downed. There are no external clients: the history is built from the nodes' trace events.
 */
package dev.troupe.scenarios.clustering;
