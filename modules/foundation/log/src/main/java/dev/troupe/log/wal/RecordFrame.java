package dev.troupe.log.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apiguardian.api.API;

/**
 * The framing of a record in a batch: payload length (4 bytes), CRC32C (4), payload. The checksum
 * also covers the record's offset, so a record is valid only where it was written.
 *
 * <p>Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RecordFrame {

  /** Length and checksum, in bytes. */
  public static final int HEADER_BYTES = 8;

  private final CRC32C crc = new CRC32C();
  private final ByteBuffer address = ByteBuffer.allocate(Long.BYTES + Integer.BYTES);

  int checksum(long offset, ByteBuffer payload) {
    crc.reset();
    crc.update(address.clear().putLong(offset).putInt(payload.remaining()).flip());
    crc.update(payload.duplicate());
    return (int) crc.getValue();
  }

  /** Returns whether the checksum matches this payload at this offset. */
  private boolean isIntact(long offset, ByteBuffer payload, int checksum) {
    return checksum(offset, payload) == checksum;
  }

  /**
   * Returns the payload of the record at this position, if it is intact and ends by {@code end}.
   *
   * @param base the offset in the log of the file's first byte
   */
  public Optional<ByteBuffer> read(FileWindow file, long base, long position, long end)
      throws IOException {
    long start = position + HEADER_BYTES;
    if (start > end) {
      return Optional.empty();
    }
    ByteBuffer head = file.at(position, HEADER_BYTES);
    int length = head.getInt();
    int checksum = head.getInt();
    if (length < 0 || length > end - start) {
      return Optional.empty();
    }
    ByteBuffer payload = file.at(start, length);
    return isIntact(base + position, payload, checksum) ? Optional.of(payload) : Optional.empty();
  }
}
