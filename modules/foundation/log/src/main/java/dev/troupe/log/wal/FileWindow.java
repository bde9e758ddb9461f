package dev.troupe.log.wal;

import dev.troupe.log.storage.ReadFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/**
 * A read buffer over a file, so that nearby small reads cost one system call. Buffered bytes are
 * never reread, which is correct for append-only files. Not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class FileWindow implements Closeable {

  private final ReadFile file;
  private final int minAhead;
  private final int maxAhead;
  private final LongSupplier end;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long start;
  private int ahead;

  /**
   * @param file the file; closed with this window
   * @param minAhead the minimum number of bytes to read, if the file has them
   * @param maxAhead the maximum read-ahead, which doubles with each sequential read
   * @param end the position up to which the file's bytes are final; may grow. Nothing past it is
   *     read, since a write may be in progress there
   */
  public FileWindow(ReadFile file, int minAhead, int maxAhead, LongSupplier end) {
    this.file = file;
    this.minAhead = minAhead;
    this.maxAhead = maxAhead;
    this.ahead = minAhead;
    this.end = end;
  }

  /**
   * Returns these bytes, valid until the next call.
   *
   * @throws EOFException if the file ends before them
   */
  public ByteBuffer at(long position, int length) throws IOException {
    if (position < start || position + length > start + window.limit()) {
      fill(position, length);
    }
    return window.slice((int) (position - start), length);
  }

  private void fill(long position, int length) throws IOException {
    // Nothing is allocated for bytes that the file does not have, whatever a damaged length says.
    long available = end.getAsLong() - position;
    if (length > available) {
      throw new EOFException(length + " bytes at " + position + " lie beyond the end of the file");
    }
    long windowEnd = start + window.limit();
    boolean continues = windowEnd > 0 && position >= start && position <= windowEnd + ahead;
    ahead = continues ? Math.min(2 * ahead, maxAhead) : minAhead;
    int wanted = (int) Math.min(Math.max(length, ahead), available);
    if (window.capacity() < wanted || window.capacity() > 4L * Math.max(wanted, maxAhead)) {
      window = ByteBuffer.allocate(wanted);
    }
    int read = file.read(window.clear().limit(wanted), position);
    window.flip();
    start = position;
    if (read < length) {
      throw new EOFException("the file ends at " + (position + read) + ", within what was written");
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
