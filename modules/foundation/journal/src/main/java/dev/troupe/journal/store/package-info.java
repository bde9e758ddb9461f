/**
 * The storage engine: the events of many persistence ids in one log.
 *
 * <p><b>Problem.</b> One log lets many writers share an fsync. But each entity must read its own
 * events quickly and delete them, and startup must not read the whole history.
 *
 * <p><b>Guarantees.</b> In {@link dev.troupe.journal.store.JournalStore}, a write of several events
 * is atomic. Reading one id reads only its records. Opening reads the last checkpoint and the log
 * after it. An id's highest sequence number survives the deletion of all its events. No crash
 * brings deleted or erased events back.
 *
 * <p><b>Contents.</b> {@link dev.troupe.journal.store.JournalRecord} defines the records. {@code
 * Index} locates them by id and in global order, in memory, with about 10 bytes per write in {@code
 * Rows}. {@code Checkpoints} stores the index, {@code Cleaner} reclaims space, and {@code
 * Maintenance} schedules both. {@code Consumers} tracks the readers for which deleted events are
 * kept. {@link dev.troupe.journal.store.Offsets} maps positions to query offsets. The package uses
 * neither Pekko nor threads, and is tested by crashing it at every disk operation.
 *
 * <p><b>Record order.</b> The cleaner copies live records to the end of the log, so a scan finds
 * them out of order, and twice after a crash. Each record therefore means the same wherever it is:
 * an id's highest sequence number and deletion mark are the largest seen, and the last copy of a
 * write wins. An id's latest deletion record stays live, so older segments cannot bring its events
 * back. An erasure record is the exception: it voids the records before it, so it is never moved,
 * and is dropped only after all older segments.
 *
 * <p><b>Durability.</b> Under {@code always}, writes and deletions are durable when {@code commit}
 * returns. A checkpoint is a cache, written after everything in it is fsynced. A corrupt one is
 * skipped in favor of the previous one, or of a scan of the whole log.
 *
 * <p><b>Errors.</b> Those of the log, and {@link dev.troupe.journal.store.StaleWriteException} for
 * a duplicate sequence number.
 *
 * <p><b>Limits.</b> The index is in memory, because an on-disk index would have to follow every
 * move by the cleaner. A checkpoint holds the whole index and is written between two commits.
 * Checkpoints are spaced to stay below a quarter of the bytes logged, but with millions of writes
 * each one is a noticeable pause. The cleaner also runs between commits, one segment at a time.
 *
 * <p><b>Sources.</b> Rosenblum and Ousterhout, "The Design and Implementation of a Log-Structured
 * File System", TOCS 1992 (segments, cleaning, checkpoints); Sheehy and Smith, "Bitcask", 2010 (an
 * in-memory index over a log).
 */
package dev.troupe.journal.store;
