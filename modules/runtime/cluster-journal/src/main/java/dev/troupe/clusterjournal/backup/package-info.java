/**
 * The backup file ({@code BackupFile}), and the stream of records that is written to it while
 * actors keep writing ({@code BackupSource}).
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.backup;
