/**
 * The backup file ({@code BackupFile}), and the stream of records that is written to it while
 * actors keep writing ({@code BackupSource}). A restore leaves out the {@code ErasedEntities}.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.backup;
