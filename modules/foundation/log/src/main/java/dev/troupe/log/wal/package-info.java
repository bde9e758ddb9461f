/**
 * Write-Ahead Log: make a change durable before acknowledging it.
 *
 * <p><b>Problem.</b> A node acknowledges a write and loses power. After the restart the write must
 * still be there, and a partial write must not be accepted as complete. A corrupt log must not be
 * mistaken for one with a torn tail, or acknowledged entries vanish silently.
 *
 * <p><b>Guarantees.</b> Records are committed in atomic batches. Each batch carries a durable mark:
 * the offset up to which the log had been fsynced when the batch was written. Damage below the mark
 * of any later batch is corruption, and the log refuses to open. Damage above every mark is a torn
 * tail, and is truncated.
 *
 * <p><b>Contents.</b> {@link dev.troupe.log.wal.BatchHeader} and {@link
 * dev.troupe.log.wal.RecordFrame} define the format. {@link dev.troupe.log.wal.BatchBuffer} builds
 * batches, {@link dev.troupe.log.wal.BatchScanner} verifies them, and {@link
 * dev.troupe.log.wal.FsyncPolicy} decides when to fsync. The package {@code dev.troupe.log.segment}
 * stores them in files.
 *
 * <p><b>Limits.</b> Corruption in the last durable batch, with nothing after it, looks like a torn
 * tail and is truncated. Three things narrow this window: a clean close appends an empty batch
 * whose mark covers everything before it; sealing a file does the same; and a caller that stores a
 * durable offset elsewhere, as the journal's checkpoint does, can pass it to {@code
 * SegmentedLog.open}. Two independent corruptions, one in the last batch and one before it, can
 * look like one long torn tail.
 *
 * <p><b>Format, version 1</b> (big-endian). Batch: magic, kind, body length, record count, own
 * offset, durable mark, CRC32C of these (36 bytes); then the records. Record: length, CRC32C of
 * offset, length and payload (8 bytes); then the payload. The checksums cover the offset, so
 * misplaced bytes are detected.
 *
 * <p><b>Errors.</b> {@link dev.troupe.log.wal.CorruptLogException} names the file and position;
 * nothing is truncated. {@link dev.troupe.log.wal.PoisonedLogException} follows a failed write or
 * fsync.
 *
 * <p><b>Scenarios.</b> {@code power-cut}, {@code disk-full}.
 *
 * <p><b>Sources.</b> Mohan et al., "ARIES", TODS 1992 (write-ahead logging); Rebello et al., "Can
 * Applications Recover from fsync Failures?", USENIX ATC 2020 (never retry a failed fsync);
 * Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018 (distinguish
 * crashes from corruption).
 */
package dev.troupe.log.wal;
