/**
 * Sends a node's requests to the groups. {@code Routes} finds the group of a slice, {@code Batches}
 * combines writes, {@code GroupClient} finds the leader and retries, and {@code Claims} holds the
 * claims of the node's actors.
 *
 * <p>A node routes by the initial number of groups, and updates its {@code Routes} when a group
 * redirects it after a split.
 *
 * <p><b>Limits.</b> A node that has just started finds a split-off group only while the old group
 * replies. The claim of a stopped actor that was already in the network can still fence its
 * successor, which then has to recover again.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.client;
