/**
 * The replicated state machine of one group, on an LSM tree. {@code JournalMachine} applies
 * commands and answers queries, {@code EntityKeys} defines the keys, {@code Compaction} decides
 * what is garbage, and {@code GroupFiles} ties the table files to Raft snapshots. Nothing here uses
 * actors.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.state;
