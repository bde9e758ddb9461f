package dev.troupe.log.segment;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.BatchHeader;
import dev.troupe.log.wal.BatchHeader.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Writes the active segment of a log. Unusable after any exception. */
final class SegmentWriter implements Closeable {

  private final long base;
  private final long createdAtNanos;
  private final AppendFile file;
  private long size;
  private Kind last;
  private boolean forced = true;

  private SegmentWriter(long base, long createdAtNanos, AppendFile file, long size, Kind last) {
    this.base = base;
    this.createdAtNanos = createdAtNanos;
    this.file = file;
    this.size = size;
    this.last = last;
  }

  /** Creates a segment. When this returns, the empty segment is durable. */
  static SegmentWriter create(Storage storage, long base, long nowNanos) throws IOException {
    AppendFile file = storage.openForAppend(SegmentFormat.fileName(base));
    file.append(SegmentFormat.header(base));
    file.force();
    storage.forceFolder();
    return new SegmentWriter(base, nowNanos, file, SegmentFormat.HEADER_BYTES, Kind.MARK);
  }

  /**
   * Resumes a segment found at startup. Data above its last durable mark may be only in the page
   * cache, and must be durable before it is read. An fsync is not enough: if one failed in an
   * earlier process, the operating system treats those pages as clean. So the data is rewritten
   * first.
   */
  static SegmentWriter resume(Storage storage, TailRecovery.Tail tail, long nowNanos)
      throws IOException {
    String name = SegmentFormat.fileName(tail.base());
    storage.rewrite(name, tail.durable() - tail.base());
    AppendFile file = storage.openForAppend(name);
    file.force();
    storage.forceFolder();
    return new SegmentWriter(tail.base(), nowNanos, file, tail.size(), tail.last());
  }

  long base() {
    return base;
  }

  /** Returns the offset at which the next batch starts. */
  long end() {
    return base + size;
  }

  boolean isFull(LogSettings settings, long nowNanos) {
    boolean hasContent = size > SegmentFormat.HEADER_BYTES;
    boolean isOld =
        settings.segmentAge().filter(age -> nowNanos - createdAtNanos >= age.toNanos()).isPresent();
    return last == Kind.SEAL || size >= settings.segmentBytes() || (hasContent && isOld);
  }

  void append(List<ByteBuffer> batch) throws IOException {
    for (ByteBuffer part : batch) {
      int bytes = part.remaining();
      file.append(part);
      size += bytes;
    }
    last = Kind.DATA;
    forced = false;
  }

  /** Fsyncs, if anything was written since the last fsync. */
  void force() throws IOException {
    if (!forced) {
      file.force();
      forced = true;
    }
  }

  /**
   * Appends an empty batch of this kind, unless the segment already ends with one. The batch marks
   * everything before it as durable, so that is fsynced first.
   */
  void end(Kind kind) throws IOException {
    if (last == Kind.SEAL || last == kind) {
      return;
    }
    force();
    ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.BYTES);
    BatchHeader.empty(kind, end()).encode(bytes);
    append(List.of(bytes.flip()));
    last = kind;
    force();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
