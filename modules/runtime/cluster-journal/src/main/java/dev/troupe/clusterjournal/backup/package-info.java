/**
 * The backup file ({@code BackupFile}), and the stream of records that is written to it while
 * actors keep writing ({@code BackupSource}). A restore leaves out the {@code ErasedEntities}.
 *
 * <p>A backup has only the newest snapshot of each actor, and can be restored into a cluster with
 * any nodes and groups. In the parent package, {@code JournalBackup} does both, {@code
 * BackupSchedule} takes scheduled backups, and {@code StartupRestore} implements {@code
 * restore-from}.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.backup;
