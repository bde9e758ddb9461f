/**
 * The background work of a node's replicas: deciding whether a group may bootstrap ({@code
 * Placement}, {@code NodeAgent}, {@code Registrar}), merging and scrubbing files ({@code
 * Maintenance}, {@code LocalCompaction}), replacing damaged ones ({@code Repair}), and driving
 * splits ({@code Splitter}).
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.replica;
