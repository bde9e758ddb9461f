/**
 * Backups of the journal and of the extensions' groups.
 *
 * <p><b>Writing.</b> A {@code Cut} finds the positions that all groups had at one instant. A base
 * has their states at a cut. An increment has their log entries from one cut to the next, for about
 * ten cuts. Both come from the {@code Exporter} of a member's node. {@code ContinuousBackup} writes
 * them to a {@code BackupFolder}; a single backup is a base alone. {@code protocol.Archive} has the
 * records.
 *
 * <p><b>Restoring.</b> A folder's {@code History} links its files, and {@code Verification} checks
 * them all. A {@code Selection} finds the {@code Chain} of files for a time. {@code ReplayedBackup}
 * replays them in temporary folders, and lists the entities, so the new cluster may have any nodes
 * and groups. Only the newest snapshot of each actor is restored.
 *
 * <p><b>Points.</b> A point has every write that was acknowledged before its time. That time comes
 * from the writing node's clock, which the other voters' clocks correct if the application runs
 * sagas or jobs. A point lacks a state machine that had no quorum then, or whose log is from below
 * feature level 3, and a restore reports that. Files never change, no name is used twice, and only
 * the node's user can read them.
 *
 * <p><b>Extra bases.</b> One is written after a forced new cluster or a reset, if a file has
 * vanished or changed its size, and if the backup is more than {@code max-catch-up-log} behind. Old
 * files are deleted only in the writing node's folder. The nodes can have folders of their own if
 * each has a copy of the marker file. A node that takes over then starts with a base, and a restore
 * needs the files of all folders in one.
 *
 * <p><b>A restore</b> runs on the node with the newest files, and starts again if that node
 * crashes. It is rejected if any node finds a file missing or damaged, or if the nodes disagree
 * about {@code restore-to}. It releases locks and leases, so running jobs are retried.
 *
 * <p>In the parent package, {@code BackupSchedule} chooses the node that writes, {@code
 * JournalRestore} commits the entities, {@code GroupSeeder} passes each extension its state, and
 * {@code StartupRestore} implements {@code restore-from}.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.backup;
