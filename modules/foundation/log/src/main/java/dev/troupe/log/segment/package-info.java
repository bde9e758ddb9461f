/**
 * Segmented Log and Low-Water Mark: an unbounded log in files of bounded size, of which the
 * obsolete ones are deleted.
 *
 * <p><b>Problem.</b> A single growing file cannot drop its oldest records, and cannot be checked in
 * bounded time at startup.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.log.segment.SegmentedLog} is a write-ahead log (see
 * {@code dev.troupe.log.wal}). A record's address is its offset in the whole log and never changes.
 * Opening checks only the last segment. The others were fsynced and sealed before it was created,
 * so any damage in them is corruption; reading them or running {@link
 * dev.troupe.log.segment.LogVerifier} detects it. Data above the last durable mark is rewritten and
 * fsynced at startup, because an fsync that failed in an earlier process may have left it only in
 * the page cache. Any segment but the last can be deleted.
 *
 * <p><b>Low-Water Mark.</b> This is the offset below which no record is needed any more: a durable
 * snapshot covers those records, and every consumer has read them. The log knows neither snapshots
 * nor consumers, so its caller computes the mark and calls {@link
 * dev.troupe.log.segment.SegmentedLog#deleteSegment} for each sealed segment that ends at or below
 * it. For event-sourced actors, see {@code dev.troupe.core.retention}.
 *
 * <p><b>Contents.</b> {@code SegmentedLog} (append, commit, scan), {@link
 * dev.troupe.log.segment.LogReader} (read by address), {@link dev.troupe.log.segment.GroupCommit}
 * (one fsync for many threads), {@code LogVerifier} and {@link dev.troupe.log.segment.LogRepair}.
 * There is no sparse index, since an address determines the file and the position.
 *
 * <p><b>Files.</b> A segment is named by the offset of its first byte, such as {@code
 * 00000000000000000000.log}. The folder may hold other files too. A 32-byte header (magic, format
 * version, base offset, reserved, CRC32C) is followed by batches. A sealed segment ends with an
 * empty {@code SEAL} batch, so truncation is detected.
 *
 * <p><b>Durability.</b> Under {@code always}, a batch is durable when {@code commit} returns. Under
 * every policy, sealed segments are durable, and so is everything after a clean close. A roll
 * fsyncs the old segment with its seal, creates the new file, and fsyncs it and the folder before
 * writing a batch. A crash in between leaves either the old segment as the last one, or an empty
 * new one whose header is rewritten at startup.
 *
 * <p><b>Errors.</b> {@code CorruptLogException} (nothing is truncated), {@code
 * PoisonedLogException} (permanent after a failed write or fsync), {@link
 * dev.troupe.log.segment.UnknownOffsetException} (deleted or never written), {@code
 * StorageLockedException} (folder in use). A full disk poisons the log like any failed write.
 * Acknowledged records survive, and a restart with free space continues.
 *
 * <p><b>Limits.</b> Gaps between segments are legal, so a file that was removed by hand is noticed
 * only by a caller that holds an address in it.
 *
 * <p><b>Scenarios.</b> {@code long-history}; for the low-water mark, {@code snapshot-crash} and
 * {@code slow-consumer}.
 *
 * <p><b>Sources.</b> Rosenblum and Ousterhout, "The Design and Implementation of a Log-Structured
 * File System", TOCS 1992; Kafka's log layout (segments named by base offset).
 */
package dev.troupe.log.segment;
