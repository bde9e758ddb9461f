/**
 * A log-structured merge tree: a sorted map that is larger than memory.
 *
 * <p><b>Problem.</b> A state machine has gigabytes of state. It does not fit into memory, and
 * writing all of it as a snapshot takes minutes each time.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.log.lsm.LsmTree} keeps recent writes in memory, and
 * flushes them atomically to a new file. Files are immutable, so a list of their names is a
 * snapshot, and another node catches up by copying the ones that it lacks. Writes that were not
 * flushed are lost in a crash; the user of the tree replays them from its own log.
 *
 * <p><b>Design.</b> Each flush writes a sorted run: one or more files of bounded size, named after
 * the range of log entries that they contain. New runs are small, and are merged with older ones of
 * similar size, so there are few. A separate scan merges all files if a third of them is garbage. A
 * lookup reads the newest file first, and skips files by their Bloom filters. Memory holds the
 * filters and the first key of each 32 KiB block.
 *
 * <p><b>Errors.</b> {@link dev.troupe.log.storage.CorruptFileException} if a checksum does not
 * match.
 *
 * <p><b>Limitations.</b> Blocks are not compressed, and only the operating system caches them. A
 * merge keeps its input until it completes, so a full one needs free space for all live data.
 *
 * <p><b>Source.</b> O'Neil and others, "The Log-Structured Merge-Tree", Acta Informatica 1996.
 */
package dev.troupe.log.lsm;
