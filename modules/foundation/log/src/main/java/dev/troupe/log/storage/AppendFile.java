package dev.troupe.log.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An append-only file. Not thread-safe. Closing does not fsync it. */
public interface AppendFile extends Closeable {

  /**
   * Writes all remaining bytes at the end of the file. After an exception any part of them may have
   * been written.
   */
  void append(ByteBuffer bytes) throws IOException;

  /**
   * Fsyncs the file.
   *
   * <p>A failure is final: the operating system may have dropped the pages that it could not write
   * and marked them clean, so a successful retry proves nothing (Rebello et al., 2020).
   */
  void force() throws IOException;
}
