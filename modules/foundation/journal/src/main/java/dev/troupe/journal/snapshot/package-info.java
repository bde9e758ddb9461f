/**
 * A snapshot store with one file per snapshot.
 *
 * <p><b>Problem.</b> A snapshot saves replaying a long history. The events before it may be
 * deleted, so a partly written or corrupt snapshot must not be the only one.
 *
 * <p><b>Guarantees.</b> Set {@code pekko.persistence.snapshot-store.plugin =
 * "troupe.snapshot-store"}. A save or deletion is acknowledged when it is durable. A crash leaves
 * the whole snapshot or none. A corrupt snapshot is skipped with a warning, in favor of the newest
 * intact one. The plugin passes the Pekko Persistence TCK.
 *
 * <p><b>Contents.</b> {@link dev.troupe.journal.snapshot.FileSnapshotStore} is the plugin; {@link
 * dev.troupe.journal.snapshot.SnapshotFolder} is plain Java over {@code Storage}.
 *
 * <p><b>Errors.</b> A failed save affects no other and is not retried. After a failed deletion the
 * snapshots may still exist.
 *
 * <p>If every snapshot of an id is corrupt, recovery fails and names the files, because the earlier
 * events may be deleted and the state would be wrong without them. Keep two snapshots, and the
 * events back to the older one ({@code RetentionCriteria.snapshotEvery(n, 2)}).
 */
package dev.troupe.journal.snapshot;
