/**
 * What the journal runs on a node. {@code JournalRuntime} starts the replicas, the scheduled
 * backups and a restore, and routes the plugins' requests. Internal.
 */
package dev.troupe.clusterjournal.runtime;
