package dev.troupe.log.wal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Buffers the records of one commit, so that they reach the file in one write or a few large ones.
 *
 * <p>The memory is reused for the next batch, unless a batch was unusually large. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class BatchBuffer {

  /** The maximum size of a batch, including its header. */
  public static final int MAX_BYTES = 1 << 30;

  private static final int FIRST_BYTES = 64 << 10;
  private static final int KEPT_BYTES = 4 << 20;

  private final RecordFrame frame = new RecordFrame();

  /** The filled buffers of a large batch. Growing one buffer would need its memory twice. */
  private final List<ByteBuffer> full = new ArrayList<>();

  private int fullBytes;
  private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES);
  private final int maxBytes;
  private long offset;
  private int count;

  /** Creates a buffer for batches of at most {@link #MAX_BYTES}. */
  public BatchBuffer() {
    this(MAX_BYTES);
  }

  BatchBuffer(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns whether nothing has been appended since {@link #start}. */
  public boolean isEmpty() {
    return count == 0;
  }

  /** Returns the number of bytes buffered, including the header. */
  public int bytes() {
    return count == 0 ? 0 : fullBytes + buffer.position();
  }

  /** Begins a batch that will be written at this offset of the log. */
  public void start(long offset) {
    if (buffer.capacity() > KEPT_BYTES || !full.isEmpty()) {
      buffer = ByteBuffer.allocate(FIRST_BYTES);
    }
    full.clear();
    fullBytes = 0;
    this.offset = offset;
    count = 0;
    buffer.clear().position(BatchHeader.BYTES);
  }

  /**
   * Adds a record and returns its address in the log.
   *
   * @throws IllegalArgumentException when the batch would get larger than {@link #MAX_BYTES}
   */
  public long append(ByteBuffer payload) {
    int length = payload.remaining();
    ensureCapacity(length);
    long address = offset + fullBytes + buffer.position();
    buffer.putInt(length).putInt(frame.checksum(address, payload)).put(payload.duplicate());
    count++;
    return address;
  }

  /** Returns the batch's bytes; a large batch comes in several parts. */
  public List<ByteBuffer> finish(long durable) {
    var parts = new ArrayList<>(full);
    parts.add(buffer.duplicate().flip());
    int bodyBytes = fullBytes + buffer.position() - BatchHeader.BYTES;
    new BatchHeader(BatchHeader.Kind.DATA, bodyBytes, count, offset, durable)
        .encode(parts.getFirst().duplicate());
    return parts;
  }

  private void ensureCapacity(int length) {
    long record = (long) RecordFrame.HEADER_BYTES + length;
    int gathered = fullBytes + buffer.position();
    if (gathered + record > maxBytes) {
      throw new IllegalArgumentException(
          "a record of %d bytes does not fit: the batch has %d bytes of at most %d. Commit more often, or store less in one record."
              .formatted(length, gathered, maxBytes));
    }
    if (record <= buffer.remaining()) {
      return;
    }
    if (buffer.capacity() >= KEPT_BYTES) {
      full.add(buffer.flip());
      fullBytes = gathered;
      buffer = ByteBuffer.allocate((int) Math.max(record, KEPT_BYTES));
    } else {
      long doubled = Math.max(buffer.position() + record, 2L * buffer.capacity());
      buffer = ByteBuffer.allocate((int) Math.min(doubled, maxBytes)).put(buffer.flip());
    }
  }
}
