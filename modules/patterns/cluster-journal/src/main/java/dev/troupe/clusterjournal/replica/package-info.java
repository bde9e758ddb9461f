/**
 * The background work of a node's replicas: deciding whether a group may bootstrap ({@code
 * Placement}, {@code NodeAgent}, {@code Registrar}), merging and scrubbing files ({@code
 * Maintenance}, {@code LocalCompaction}), replacing damaged ones ({@code Repair}), and driving
 * splits ({@code Splitter}).
 *
 * <p><b>Placement.</b> Each group's leader records its voters in the logs of the other groups, and
 * each node reports what its logs say to all others. A group is bootstrapped only if no node knows
 * it.
 *
 * <p><b>Splits.</b> When {@code groups} is raised, the leader of each group moves half of its
 * slices to a new group by the steps of {@code Split}. Reducing the number of groups requires a
 * backup and a new cluster.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.replica;
