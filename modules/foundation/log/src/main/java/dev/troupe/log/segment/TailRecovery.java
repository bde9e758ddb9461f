package dev.troupe.log.segment;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.BatchHeader.Kind;
import dev.troupe.log.wal.BatchScanner;
import dev.troupe.log.wal.BatchScanner.Damaged;
import dev.troupe.log.wal.BatchScanner.Run;
import dev.troupe.log.wal.FileWindow;
import java.io.IOException;

/**
 * Finds the end of the last segment after a crash: truncates a torn tail, and rejects corruption.
 *
 * <p>A damaged batch is corrupt if the mark of a later batch, or {@code knownDurable}, proves that
 * it was durable. Without such proof it cannot have been acknowledged, unless it is the very last
 * durable batch (see the Javadoc of {@code dev.troupe.log.wal}).
 */
record TailRecovery(Storage storage, long base, long knownDurable) {

  /**
   * The last segment as it is after recovery.
   *
   * @param last the kind of its last batch; an empty segment counts as marked
   * @param durable the highest mark in it; its base when there is none, so that not even its header
   *     is known to be on disk
   */
  record Tail(long base, long size, Kind last, long durable) {
    long end() {
      return base + size;
    }
  }

  Tail recover() throws IOException {
    String name = SegmentFormat.fileName(base);
    long size = storage.size(name);
    Tail tail;
    try (FileWindow file = SegmentFormat.open(storage, base, size)) {
      // The header is fsynced before the first batch is written, so a crash can leave only an empty
      // segment without one.
      boolean crashedWhileCreated =
          size <= SegmentFormat.HEADER_BYTES && !SegmentFormat.hasHeader(file, size);
      tail = crashedWhileCreated ? createAgain(name) : walk(file, size);
    }
    if (tail.end() < knownDurable) {
      throw SegmentFormat.corrupt(
          storage,
          base,
          tail.size(),
          "the log ends at offset %d, but was durable up to %d"
              .formatted(tail.end(), knownDurable));
    }
    if (tail.size() < size) {
      storage.truncate(name, tail.size());
    }
    return tail;
  }

  private Tail walk(FileWindow file, long size) throws IOException {
    SegmentFormat.checkHeader(storage, file, base, size);
    BatchScanner scanner = new BatchScanner(file, base, size);
    Run intact = scanner.scan(SegmentFormat.HEADER_BYTES, (offset, payload) -> {});
    long position = intact.end();
    if (intact.damage().orElse(null) instanceof Damaged(long damagedAt, String reason)) {
      // Batches are atomic, so the batch's start decides, not the damaged byte.
      refuseIfDurable(scanner, base + position, damagedAt, reason);
    }
    return new Tail(base, position, intact.last(), intact.durable());
  }

  private void refuseIfDurable(BatchScanner scanner, long batch, long damagedAt, String reason)
      throws IOException {
    long proven = scanner.highestMarkAfter(batch - base);
    if (proven > batch) {
      throw SegmentFormat.corrupt(
          storage,
          base,
          damagedAt,
          "%s, but a later batch says that everything up to offset %d was durable"
              .formatted(reason, proven));
    }
  }

  private Tail createAgain(String name) throws IOException {
    storage.truncate(name, 0);
    try (AppendFile file = storage.openForAppend(name)) {
      file.append(SegmentFormat.header(base));
    }
    return new Tail(base, SegmentFormat.HEADER_BYTES, Kind.MARK, base);
  }
}
