package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.clusterjournal.protocol.Archive.Point;
import dev.troupe.clusterjournal.protocol.Journal;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.apiguardian.api.API;

/**
 * Reads the records of a {@link BackupFile}. Damage throws {@link IllegalArgumentException}, at the
 * end of the file at the latest. Blocks, and is not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class BackupReader implements Closeable {

  /** A larger length means that the file is not a backup. */
  private static final int MAX_RECORD_BYTES = 64 << 20;

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path path;
  private InputStream in = InputStream.nullInputStream();
  private Optional<Object> next;

  public BackupReader(Path path) throws IOException {
    this.path = path;
    try {
      in = Files.newInputStream(path);
      in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES);
      next = read();
    } catch (IOException | RuntimeException e) {
      close();
      throw damaged(path, e.toString());
    }
  }

  /** Returns the point that a file begins with, or empty if it has the format of version 4. */
  static Optional<Point> firstPoint(Path path) throws IOException {
    try (var reader = new BackupReader(path)) {
      return reader.next.filter(Point.class::isInstance).map(Point.class::cast);
    }
  }

  public Optional<Object> next() {
    try {
      Optional<Object> record = next;
      next = read();
      return record;
    } catch (IOException | RuntimeException e) {
      throw damaged(path, e.toString());
    }
  }

  private Optional<Object> read() throws IOException {
    byte[] prefix = in.readNBytes(Integer.BYTES);
    if (prefix.length == 0) {
      return Optional.empty();
    }
    int length = ByteBuffer.wrap(prefix).getInt();
    if (length > MAX_RECORD_BYTES) {
      throw new IOException("a record has " + length + " bytes");
    }
    return Optional.of(Journal.CODEC.message(in.readNBytes(length)));
  }

  /** Returns the bytes of the section whose header was just read. */
  InputStream section(Consumer<Data> observer) {
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          @Override
          public boolean hasMoreElements() {
            return next.orElse(null) instanceof Data;
          }

          @Override
          public InputStream nextElement() {
            var data = (Data) next().orElseThrow();
            observer.accept(data);
            return new ByteArrayInputStream(data.bytes());
          }
        });
  }

  static IllegalArgumentException damaged(Path path, String how) {
    return new IllegalArgumentException(
        "%s is not a complete backup of a cluster journal: %s".formatted(path, how));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
