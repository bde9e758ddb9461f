package dev.troupe.log.wal;

import dev.troupe.log.wal.BatchHeader.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/**
 * Verifies the batches of one file, up to a limit.
 *
 * <p>No length is trusted beyond the limit, so garbage cannot cause a large allocation. Not
 * thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class BatchScanner {

  /** Damage that starts at this position of the file. */
  public record Damaged(long position, String reason) {}

  /**
   * Consecutive intact batches.
   *
   * @param end the position after them
   * @param last the kind of the last one; {@code MARK} if there is none
   * @param durable their highest durable mark, and at least the file's base
   * @param damage that of the next batch; empty if they reach the limit
   */
  public record Run(long end, Kind last, long durable, Optional<Damaged> damage) {}

  private static final int MAX_GUESSED_BYTES = 1 << 20;

  private final FileWindow file;
  private final long base;
  private final long limit;
  private final RecordFrame frame = new RecordFrame();

  /**
   * @param file the file
   * @param base the offset in the log of the file's first byte
   * @param limit the position in the file up to which there may be batches
   */
  public BatchScanner(FileWindow file, long base, long limit) {
    this.file = file;
    this.base = base;
    this.limit = limit;
  }

  /**
   * Verifies the batches from this position on, and visits their records up to the first damage.
   */
  public Run scan(long from, RecordVisitor visitor) throws IOException {
    long position = from;
    Kind last = Kind.MARK;
    long durable = base;
    while (position != limit) {
      BatchHeader header = headerAt(position).orElse(null);
      Optional<Damaged> damage =
          header == null
              ? damaged(position, "there is no valid batch header")
              : visit(position, header, visitor);
      if (damage.isPresent()) {
        return new Run(position, last, durable, damage);
      }
      position = header.end() - base;
      last = header.kind();
      durable = Math.max(durable, header.durable());
    }
    return new Run(position, last, durable, Optional.empty());
  }

  private Optional<Damaged> visit(long position, BatchHeader header, RecordVisitor visitor)
      throws IOException {
    long end = header.end() - base;
    if (end > limit) {
      return damaged(
          position, "a batch of %d bytes ends beyond the file".formatted(end - position));
    }
    long at = position + BatchHeader.BYTES;
    for (int i = 0; i < header.count(); i++) {
      Optional<ByteBuffer> payload = frame.read(file, base, at, end);
      if (payload.isEmpty()) {
        return damaged(
            at,
            "record %d of %d of the batch at %d fails its checksum"
                .formatted(i + 1, header.count(), position));
      }
      int length = payload.get().remaining();
      visitor.record(base + at, payload.get());
      at += RecordFrame.HEADER_BYTES + length;
    }
    return at == end
        ? Optional.empty()
        : damaged(at, "the batch at %d has bytes to spare".formatted(position));
  }

  /** Returns the first position, from this one on, that holds a valid batch header. */
  public OptionalLong nextHeader(long from) throws IOException {
    for (long position = from; position + BatchHeader.BYTES <= limit; position++) {
      if (headerAt(position).isPresent()) {
        return OptionalLong.of(position);
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns the highest durable mark in any batch header after this position, or 0. A header is
   * proof even if its records are damaged, because its mark was true when it was written.
   */
  public long highestMarkAfter(long position) throws IOException {
    long highest = 0;
    OptionalLong next = nextHeader(position + 1);
    while (next.isPresent()) {
      BatchHeader header = headerAt(next.getAsLong()).orElseThrow();
      highest = Math.max(highest, header.durable());
      next = nextHeader(next.getAsLong() + BatchHeader.BYTES);
    }
    return highest;
  }

  /**
   * Visits consecutive intact records from this position on, ignoring batch headers.
   *
   * @return the position where they end
   */
  public long visitRecords(long position, RecordVisitor visitor) throws IOException {
    long at = position;
    for (var payload = frame.read(file, base, at, limit);
        payload.isPresent();
        payload = frame.read(file, base, at, limit)) {
      int length = payload.get().remaining();
      visitor.record(base + at, payload.get());
      at += RecordFrame.HEADER_BYTES + length;
    }
    return at;
  }

  /**
   * Searches byte by byte for the first intact record after this position. Garbage can look like a
   * length, so one above 1 MiB is tried only directly after a batch header.
   */
  public OptionalLong nextRecord(long position) throws IOException {
    for (long at = position + 1; at + RecordFrame.HEADER_BYTES <= limit; at++) {
      int length = file.at(at, Integer.BYTES).getInt();
      long batch = at - BatchHeader.BYTES;
      if ((length <= MAX_GUESSED_BYTES || (batch > position && headerAt(batch).isPresent()))
          && frame.read(file, base, at, limit).isPresent()) {
        return OptionalLong.of(at);
      }
    }
    return OptionalLong.empty();
  }

  private Optional<BatchHeader> headerAt(long position) throws IOException {
    return position + BatchHeader.BYTES <= limit
        ? BatchHeader.decode(file.at(position, BatchHeader.BYTES), base + position)
        : Optional.empty();
  }

  private static Optional<Damaged> damaged(long position, String reason) {
    return Optional.of(new Damaged(position, reason));
  }
}
