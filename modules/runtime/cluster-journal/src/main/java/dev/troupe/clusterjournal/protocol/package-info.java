/**
 * The commands, queries and replies that clients and replicas exchange, and the settings that both
 * read. The records of {@code Journal}, {@code Split} and {@code Admin} are stored in logs and
 * backups.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.protocol;
