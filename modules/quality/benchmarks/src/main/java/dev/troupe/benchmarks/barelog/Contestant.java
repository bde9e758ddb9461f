package dev.troupe.benchmarks.barelog;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.log.segment.GroupCommit;
import dev.troupe.log.segment.LogSettings;
import dev.troupe.log.segment.SegmentedLog;
import dev.troupe.log.storage.FileStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A way to make records durable for many threads. */
enum Contestant {
  PLAIN("`FileChannel`"),
  TROUPE("`SegmentedLog`"),
  GROUP_COMMIT("`SegmentedLog` with `GroupCommit`");

  /** Returns when the records are durable. */
  interface Write<R> {
    void write(R records) throws IOException;
  }

  /** The log that the writers use. */
  record Log(Write<ByteBuffer> writer, AutoCloseable resources) implements AutoCloseable {
    @Override
    public void close() throws Exception {
      resources.close();
    }
  }

  private static final int BATCH_HEADER_BYTES = 36;
  private static final int RECORD_HEADER_BYTES = 8;

  final String title;

  Contestant(String title) {
    this.title = title;
  }

  /** Opens a new log in its own folder. */
  Log open(Path folder) throws IOException {
    Path own = Files.createDirectories(folder.resolve(name()));
    if (this == PLAIN) {
      var file = FileChannel.open(own.resolve("plain"), CREATE_NEW, WRITE);
      var buffer = ByteBuffer.allocateDirect(1 << 20);
      return CommitThread.start(batch -> commit(file, buffer, batch), file);
    }
    var log = SegmentedLog.open(FileStorage.open(own), LogSettings.defaults(), System::nanoTime);
    return this == GROUP_COMMIT
        ? new Log(new GroupCommit(log)::append, log)
        : CommitThread.start(batch -> commit(log, batch), log);
  }

  /** Uses the log as the journal does: one write and one fsync per batch. */
  private static void commit(SegmentedLog log, List<ByteBuffer> batch) throws IOException {
    for (ByteBuffer record : batch) {
      log.append(record);
    }
    log.commit();
  }

  /** Writes as many bytes as the log, with zeros in place of the headers. */
  private static void commit(FileChannel file, ByteBuffer buffer, List<ByteBuffer> batch)
      throws IOException {
    buffer.clear().position(BATCH_HEADER_BYTES);
    batch.forEach(record -> buffer.position(buffer.position() + RECORD_HEADER_BYTES).put(record));
    buffer.flip();
    while (buffer.hasRemaining()) {
      file.write(buffer);
    }
    file.force(true);
  }
}
