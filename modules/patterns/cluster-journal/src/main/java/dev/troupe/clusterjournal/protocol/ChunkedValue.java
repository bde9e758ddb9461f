package dev.troupe.clusterjournal.protocol;

import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The reference that is stored in place of an event or a durable state that is too large for one
 * command. The value's chunks are replicated first, one command each. They become visible together,
 * with the ordinary write of this reference.
 *
 * <p>Stored as a 9-byte prefix with which no event or state begins, and then the three fields.
 *
 * @param upload a random number, which distinguishes the chunks of competing or abandoned writes
 * @param size the length of the value in bytes
 * @param chunks the number of chunks
 */
@API(status = API.Status.INTERNAL)
public record ChunkedValue(long upload, int size, int chunks) {

  /** The event or the state revision that has a value. */
  public record Owner(String id, boolean isState, long number) {

    public static Owner event(String id, long sequenceNr) {
      return new Owner(id, false, sequenceNr);
    }

    public static Owner state(String id, long revision) {
      return new Owner(id, true, revision);
    }

    public ChunkId chunk(ChunkedValue value, int index) {
      return new ChunkId(isState, number, value.upload(), index);
    }
  }

  private static final byte[] PREFIX = {0x7f, 'c', 'h', 'u', 'n', 'k', 'e', 'd', 1};

  public static final int BYTES = PREFIX.length + Long.BYTES + 2 * Integer.BYTES;

  public byte[] bytes() {
    return ByteBuffer.allocate(BYTES)
        .put(PREFIX)
        .putLong(upload)
        .putInt(size)
        .putInt(chunks)
        .array();
  }

  /** Returns the reference in an event's or a state's bytes; empty if they are the value itself. */
  public static Optional<ChunkedValue> of(byte[] bytes) {
    return of(bytes, 0);
  }

  /** Like {@link #of(byte[])}, for the bytes from this offset on. */
  public static Optional<ChunkedValue> of(byte[] bytes, int offset) {
    int fields = offset + PREFIX.length;
    if (bytes.length != offset + BYTES
        || !Arrays.equals(bytes, offset, fields, PREFIX, 0, PREFIX.length)) {
      return Optional.empty();
    }
    var from = ByteBuffer.wrap(bytes).position(fields);
    return Optional.of(new ChunkedValue(from.getLong(), from.getInt(), from.getInt()));
  }

  /** Returns the length of the value that these bytes are or refer to. */
  public static int sizeOf(byte[] bytes) {
    return of(bytes).map(ChunkedValue::size).orElse(bytes.length);
  }
}
