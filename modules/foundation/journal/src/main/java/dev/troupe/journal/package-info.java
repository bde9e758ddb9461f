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
 * <p><b>Sources.</b> Pekko Persistence's journal plugin API and TCK; Rebello et al., "Can
 * Applications Recover from fsync Failures?", USENIX ATC 2020.
 */
package dev.troupe.journal;
