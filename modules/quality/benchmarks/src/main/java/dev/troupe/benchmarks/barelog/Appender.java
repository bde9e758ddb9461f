package dev.troupe.benchmarks.barelog;

import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Collects records and makes them durable together. Not thread-safe. */
interface Appender extends AutoCloseable {

  void append(ByteBuffer record) throws IOException;

  /** Commits with one write and one fsync. */
  void commit() throws IOException;

  @Override
  void close() throws IOException;

  /** The log, used as the journal uses it. */
  record Troupe(SegmentedLog log) implements Appender {

    static Troupe open(Path folder) throws IOException {
      return new Troupe(
          SegmentedLog.open(FileStorage.open(folder), LogSettings.defaults(), System::nanoTime));
    }

    @Override
    public void append(ByteBuffer record) throws IOException {
      log.append(record);
    }

    @Override
    public void commit() throws IOException {
      log.commit();
    }

    @Override
    public void close() throws IOException {
      log.close();
    }
  }

  /** Writes as many bytes as the log to one file, with zeros in place of the headers. */
  record Plain(FileChannel file, ByteBuffer batch) implements Appender {

    private static final int BATCH_HEADER_BYTES = 36;
    private static final int RECORD_HEADER_BYTES = 8;

    static Plain open(Path folder) throws IOException {
      var file =
          FileChannel.open(
              folder.resolve("plain"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      return new Plain(file, ByteBuffer.allocateDirect(1 << 20).position(BATCH_HEADER_BYTES));
    }

    @Override
    public void append(ByteBuffer record) {
      batch.position(batch.position() + RECORD_HEADER_BYTES).put(record);
    }

    @Override
    public void commit() throws IOException {
      batch.flip();
      while (batch.hasRemaining()) {
        file.write(batch);
      }
      file.force(true);
      batch.clear().position(BATCH_HEADER_BYTES);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
