package dev.troupe.log.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file opened for random reads. */
public interface ReadFile extends Closeable {

  /** Returns the current size of the file, in bytes. */
  long size() throws IOException;

  /**
   * Fills {@code target} from this position on.
   *
   * @return the number of bytes read; fewer than requested only at the end of the file
   */
  int read(ByteBuffer target, long position) throws IOException;
}
