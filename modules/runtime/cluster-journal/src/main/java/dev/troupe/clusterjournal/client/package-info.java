/**
 * Sends a node's requests to the groups. {@code Routes} finds the group of a slice, {@code Batches}
 * combines writes, {@code GroupClient} finds the leader and retries, and {@code Claims} holds the
 * claims of the node's actors.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.client;
