/**
 * An embedded Pekko Persistence journal on the segmented log, with no server and no schema.
 *
 * <p><b>Problem.</b> Event sourcing needs a journal. A database is one more service to operate, and
 * its fsync behavior is outside the application's control.
 *
 * <p><b>Guarantees.</b> Set {@code pekko.persistence.journal.plugin = "troupe.journal"}. Under
 * {@code fsync = always}, an event is acknowledged only when it is on disk. Writes that arrive
 * while the disk is busy share one batch and one fsync. {@code persistAll} is atomic. The plugin
 * passes the Pekko Persistence TCK.
 *
 * <p><b>Contents.</b> {@link dev.troupe.journal.LogJournal} is the plugin, and {@code Committer}
 * the only actor that writes. {@link dev.troupe.journal.EventCodec} serializes events. {@code
 * reference.conf} documents each key of {@link dev.troupe.journal.JournalSettings}. {@link
 * dev.troupe.journal.JournalStorageSetup} substitutes another disk, and {@link
 * dev.troupe.journal.JournalFailureSetup} notifies the application of a disk failure. The
 * subpackages hold the storage engine ({@code store}), snapshots, queries, durable state and tools.
 *
 * <p><b>Errors.</b> An event that cannot be serialized is rejected without affecting others. A
 * duplicate sequence number fails the write: two writers share an id. A failed disk write or fsync
 * fails that write and all later ones with {@code PoisonedLogException}; the outcome of the writes
 * in flight is unknown until a restart reads the disk. All writes also fail if the journal cannot
 * be opened (corrupt, locked or not writable).
 *
 * <p><b>Limits.</b> Events stay on the node that wrote them. An actor that Cluster Sharding or
 * Cluster Singleton restarts on another node starts empty there; the journal warns about the first
 * such actor. Give those actors a shared journal ({@code EventSourcedBehavior.journalPluginId}).
 *
 * <p><b>How both of Troupe's journals differ from pekko-persistence-jdbc.</b>
 *
 * <ul>
 *   <li>Id or tag with an unpaired surrogate: rejected. JDBC: stored by H2. Reason: UTF-8 would
 *       turn different names into one.
 *   <li>Second actor recovers an id: the cluster journal fences the first. JDBC: both run until
 *       they write the same sequence number. Reason: a replaced actor must not write.
 *   <li>Order of different ids in a query: write order, but only per group in the cluster journal.
 *       JDBC: write order. Reason: groups commit independently.
 *   <li>Id whose events are all deleted: listed by the queries for ids. JDBC: omitted. Reason: it
 *       still has a sequence number, and often a snapshot.
 *   <li>Durable state that cannot be serialized: the returned stage fails. JDBC: the call throws.
 *       Reason: one way to fail.
 *   <li>Offset of a query by persistence id: the sequence number. JDBC: the global position.
 *       Reason: it is what such a query resumes from.
 *   <li>Deleting a durable state: takes the next revision, and queries report it. JDBC: removes the
 *       row, and revisions restart. Reason: a stale writer is still rejected, and projections see
 *       the deletion.
 *   <li>Blank tag of a durable state: a tag, unless it is empty. JDBC: no tag. Reason: Pekko
 *       defines only the empty tag as none.
 *   <li>Running a {@code current…} query by tag again: reads to the new end. JDBC: may stop at the
 *       end it had when it was created. Reason: a {@code Source} is a blueprint.
 *   <li>{@code current…} query by tag during other writes: returns every acknowledged event. JDBC:
 *       omitted one in a few of 10,000 programs. Reason: a view must see every event.
 *   <li>Deletion or snapshot in flight: later writes and recoveries on that node see it; not so in
 *       the simulated database. JDBC: races with them. Reason: the journals apply requests in
 *       order.
 *   <li>Timestamp passed by a migration: kept. JDBC: replaced. Reason: history keeps its times.
 *   <li>Size of a write: limited by each journal. JDBC: limited by the database. Reason: a write
 *       must not delay others.
 * </ul>
 *
 * <p><b>Disk space.</b> The cleaner rewrites a segment once at most half of it is live ({@code
 * cleaner-threshold}), whether or not new events arrive. The log therefore takes at most about
 * twice its live data, plus three segments. Live data includes one deletion record per persistence
 * id, which preserves the highest sequence number. Two checkpoints of the index add about 90 bytes
 * per id. An id whose events are all deleted costs about 200 bytes in total until you erase it.
 *
 * <p>With the default sizes, a million actors (ids of 41 characters) that each wrote and deleted
 * four events of 100 bytes left 60 MiB of live data and 245 MiB on disk, of which 84 MiB were
 * checkpoints.
 *
 * <p><b>Sources.</b> Pekko Persistence's journal plugin API and TCK; Rebello et al., "Can
 * Applications Recover from fsync Failures?", USENIX ATC 2020.
 */
package dev.troupe.journal;
