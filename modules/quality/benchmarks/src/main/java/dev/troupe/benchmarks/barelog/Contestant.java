package dev.troupe.benchmarks.barelog;

import dev.troupe.log.segment.GroupCommit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** A way to make records durable for many threads. */
enum Contestant {
  PLAIN("`FileChannel`"),
  TROUPE("`SegmentedLog`"),
  GROUP_COMMIT("`SegmentedLog` with `GroupCommit`");

  /** The log that the writers use. */
  interface Log extends AutoCloseable {

    /** Returns when the record is durable. */
    void write(ByteBuffer record) throws IOException;
  }

  /** The log with its built-in group commit. */
  private record Grouped(Appender.Troupe log, GroupCommit commits) implements Log {

    @Override
    public void write(ByteBuffer record) throws IOException {
      commits.append(record);
    }

    @Override
    public void close() throws IOException {
      log.close();
    }
  }

  final String title;

  Contestant(String title) {
    this.title = title;
  }

  /** Opens a new log in its own folder. */
  Log open(Path folder) throws IOException {
    Path own = Files.createDirectories(folder.resolve(name()));
    return switch (this) {
      case PLAIN -> new CommitThread(Appender.Plain.open(own));
      case TROUPE -> new CommitThread(Appender.Troupe.open(own));
      case GROUP_COMMIT -> {
        var log = Appender.Troupe.open(own);
        yield new Grouped(log, new GroupCommit(log.log()));
      }
    };
  }
}
