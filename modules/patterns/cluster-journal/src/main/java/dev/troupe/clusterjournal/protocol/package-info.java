/**
 * The commands, queries and replies that clients and replicas exchange, and the settings that both
 * read. The records of {@code Journal}, {@code Split} and {@code Admin} are stored in logs and
 * backups.
 *
 * <p>The stored names must not change. An event or state that exceeds one command is replicated in
 * chunks, and then written as a reference to them ({@code ChunkedValue}). Readers follow the
 * reference, and compaction drops chunks that nothing refers to.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.protocol;
