package dev.troupe.log.wal;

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

  /** What was found at a position of the file. */
  public sealed interface Found {

    /** An intact batch. */
    record Intact(BatchHeader header) implements Found {}

    /** Damage that starts at this position of the file. */
    record Damaged(long position, String reason) implements Found {}

    /** The limit was reached. */
    record End() implements Found {}
  }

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

  /** Checks the batch at this position, all its records included. */
  public Found check(long position) throws IOException {
    return visit(position, (offset, payload) -> {});
  }

  /**
   * Verifies the batch at this position and visits its records, including those before any damage.
   */
  public Found visit(long position, RecordVisitor visitor) throws IOException {
    if (position == limit) {
      return new Found.End();
    }
    Optional<BatchHeader> decoded = headerAt(position);
    if (decoded.isEmpty()) {
      return new Found.Damaged(position, "there is no valid batch header");
    }
    BatchHeader header = decoded.get();
    long end = header.end() - base;
    if (end > limit) {
      return new Found.Damaged(
          position, "a batch of %d bytes ends beyond the file".formatted(end - position));
    }
    long at = position + BatchHeader.BYTES;
    for (int i = 0; i < header.count(); i++) {
      Optional<ByteBuffer> payload = recordAt(at, end);
      if (payload.isEmpty()) {
        return new Found.Damaged(
            at,
            "record %d of %d of the batch at %d fails its checksum"
                .formatted(i + 1, header.count(), position));
      }
      int length = payload.get().remaining();
      visitor.record(base + at, payload.get());
      at += RecordFrame.HEADER_BYTES + length;
    }
    return at == end
        ? new Found.Intact(header)
        : new Found.Damaged(at, "the batch at %d has bytes to spare".formatted(position));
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
    for (var payload = recordAt(at, limit); payload.isPresent(); payload = recordAt(at, limit)) {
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
          && recordAt(at, limit).isPresent()) {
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

  private Optional<ByteBuffer> recordAt(long position, long end) throws IOException {
    if (position + RecordFrame.HEADER_BYTES > end) {
      return Optional.empty();
    }
    ByteBuffer head = file.at(position, RecordFrame.HEADER_BYTES);
    int length = head.getInt();
    int checksum = head.getInt();
    long start = position + RecordFrame.HEADER_BYTES;
    if (length < 0 || length > end - start) {
      return Optional.empty();
    }
    ByteBuffer payload = file.at(start, length);
    return frame.isIntact(base + position, payload, checksum)
        ? Optional.of(payload)
        : Optional.empty();
  }
}
