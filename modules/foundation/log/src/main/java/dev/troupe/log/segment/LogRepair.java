package dev.troupe.log.segment;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageLock;
import dev.troupe.log.wal.BatchBuffer;
import dev.troupe.log.wal.BatchHeader;
import dev.troupe.log.wal.BatchHeader.Kind;
import dev.troupe.log.wal.BatchScanner;
import dev.troupe.log.wal.BatchScanner.Run;
import dev.troupe.log.wal.FileWindow;
import dev.troupe.log.wal.RecordVisitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Repairs a damaged log where that loses no intact data. It truncates a tail of the last file that
 * holds only damage, and rewrites a corrupt file header, which can be derived from the file name.
 * It never removes data from the middle.
 */
@API(status = API.Status.INTERNAL)
public record LogRepair(Storage storage, long knownDurable) {

  /**
   * The repair of one file.
   *
   * @param file the segment's file
   * @param batch the position in the file where its intact batches end
   * @param end the same position as an offset in the log
   * @param position where the file is truncated: after the last intact record of a durable batch
   * @param bytes the number of bytes after that position
   * @param wasDurable whether durable data is lost; otherwise it is an unacknowledged torn write
   * @param refused why it cannot be repaired; empty if it can
   */
  public record Step(
      String file,
      long batch,
      long end,
      long position,
      long bytes,
      boolean wasDurable,
      String refused) {

    public boolean isPossible() {
      return refused.isEmpty();
    }
  }

  private static final int AHEAD_BYTES = 256 << 10;
  private static final String TEMPORARY = ".repaired";
  private static final String BACKUP = ".damaged";

  /**
   * Returns the necessary repairs, in log order. Changes nothing.
   *
   * @param knownDurable as for {@link SegmentedLog#open}
   * @throws dev.troupe.log.storage.StorageLockedException if the log is open
   */
  public static List<Step> plan(Storage storage, long knownDurable) throws IOException {
    try (StorageLock lock = storage.lock()) {
      List<Long> bases = SegmentFormat.bases(storage);
      List<Step> steps = new ArrayList<>();
      for (long base : bases) {
        new LogRepair(storage, knownDurable).examine(base, base == bases.getLast(), steps);
      }
      return steps;
    }
  }

  /**
   * Applies a repair atomically, and keeps a copy of the original file next to it.
   *
   * @return the name of the copy
   */
  public static String apply(Storage storage, Step step) throws IOException {
    try (StorageLock lock = storage.lock()) {
      return new LogRepair(storage, 0).rewrite(step);
    }
  }

  private FileWindow window(String name, long size) throws IOException {
    return new FileWindow(storage.openForRead(name), AHEAD_BYTES, AHEAD_BYTES, () -> size);
  }

  private void examine(long base, boolean last, List<Step> steps) throws IOException {
    String name = SegmentFormat.fileName(base);
    long size = storage.size(name);
    try (FileWindow file = window(name, size)) {
      boolean hasHeader = SegmentFormat.hasHeader(file, size);
      if (hasHeader) {
        // An intact header of another file or format would make everything after it look damaged.
        SegmentFormat.checkHeader(storage, file, base, size);
      }
      BatchScanner scanner = new BatchScanner(file, base, size);
      Run intact = scanner.scan(SegmentFormat.HEADER_BYTES, (offset, payload) -> {});
      long position = intact.end();
      long end = base + position;
      boolean isWhole = intact.damage().isEmpty() && (last || intact.last() == Kind.SEAL);
      boolean wasDurable =
          last ? Math.max(knownDurable, scanner.highestMarkAfter(position)) > end : !isWhole;
      if (isWhole && hasHeader && !wasDurable) {
        return;
      }
      boolean losesDurable = !isWhole && wasDurable;
      long cut = losesDurable ? begun(scanner, position, (offset, payload) -> {}) : position;
      String refused = "";
      if (losesDurable && !last) {
        refused = "newer files follow it";
      } else if (losesDurable && scanner.nextRecord(cut).isPresent()) {
        refused = "intact records follow the damage";
      }
      steps.add(new Step(name, position, end, cut, Math.max(0, size - cut), wasDurable, refused));
    }
  }

  /**
   * Returns where the intact records at the start of a damaged batch end, or the batch's position
   * if there are none.
   */
  private static long begun(BatchScanner scanner, long batch, RecordVisitor visitor)
      throws IOException {
    long first = batch + BatchHeader.BYTES;
    long end = scanner.visitRecords(first, visitor);
    return end == first ? batch : end;
  }

  private String rewrite(Step step) throws IOException {
    String name = step.file();
    long base = step.end() - step.batch();
    long size = storage.size(name);
    List<String> there = storage.list();
    String backup = name + BACKUP;
    for (int n = 2; there.contains(backup); n++) {
      backup = name + BACKUP + "-" + n;
    }
    String temporary = name + TEMPORARY;
    if (there.contains(temporary)) {
      storage.delete(temporary);
    }
    try (AppendFile copy = storage.openForAppend(backup)) {
      copy(name, 0, size, copy);
      copy.force();
    }
    try (AppendFile repaired = storage.openForAppend(temporary)) {
      repaired.append(SegmentFormat.header(base));
      copy(name, SegmentFormat.HEADER_BYTES, step.batch(), repaired);
      if (step.wasDurable()) {
        for (ByteBuffer part : begunBatch(step, size)) {
          repaired.append(part);
        }
      }
      repaired.force();
    }
    storage.forceFolder();
    storage.rename(temporary, name);
    storage.forceFolder();
    return backup;
  }

  /** Returns the records that precede the damage in a batch, as a new batch. */
  private List<ByteBuffer> begunBatch(Step step, long size) throws IOException {
    BatchBuffer batch = new BatchBuffer();
    batch.start(step.end());
    try (FileWindow file = window(step.file(), size)) {
      var scanner = new BatchScanner(file, step.end() - step.batch(), size);
      begun(scanner, step.batch(), (offset, payload) -> batch.append(payload));
    }
    return batch.isEmpty() ? List.of() : batch.finish(step.end());
  }

  private void copy(String name, long from, long to, AppendFile target) throws IOException {
    try (ReadFile file = storage.openForRead(name)) {
      ByteBuffer chunk = ByteBuffer.allocate(AHEAD_BYTES);
      for (long at = from; at < to; at += chunk.limit()) {
        chunk.clear().limit((int) Math.min(chunk.capacity(), to - at));
        file.read(chunk, at);
        target.append(chunk.flip().duplicate());
      }
    }
  }
}
