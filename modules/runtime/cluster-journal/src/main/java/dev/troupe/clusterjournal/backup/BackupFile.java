package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Compression;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.apiguardian.api.API;

/**
 * A backup file: a gzip stream of {@link Journal} records, each preceded by its length (4 bytes).
 * {@code gzip -t} therefore verifies a copy. The first record is a {@link Journal.BackupBegun}, the
 * last a {@link Journal.BackupEnded}.
 *
 * @param system provides the threads for reading and writing
 */
@API(status = API.Status.INTERNAL)
public record BackupFile(Path path, ActorSystem<?> system) {

  /** A larger length means that the file is not a backup. */
  private static final int MAX_RECORD_BYTES = 64 << 20;

  private static final int PIECE_BYTES = 1 << 16;

  private static final int FAST = 1;

  /** Writes to a temporary name, and renames the file once it is complete and durable. */
  public CompletionStage<Done> write(Source<Object, NotUsed> records) {
    if (Files.exists(path)) {
      return CompletableFuture.failedStage(
          new IllegalArgumentException(path + " already exists: choose a new file name"));
    }
    Path part = path.resolveSibling(path.getFileName() + ".part");
    var options =
        EnumSet.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    return records
        .map(BackupFile::framed)
        .via(Compression.gzip(FAST, false))
        .toMat(FileIO.toPath(part, options), Keep.right())
        .run(system)
        .thenApplyAsync(
            written -> finish(part), system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  private static ByteString framed(Object record) {
    byte[] bytes = Journal.CODEC.bytes(record);
    return ByteString.fromArrayUnsafe(
        ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array());
  }

  private Done finish(Path part) {
    try {
      try (var file = FileChannel.open(part, StandardOpenOption.WRITE)) {
        file.force(true);
      }
      Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
      return Done.getInstance();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Streams the records. If the file is damaged, the stream fails at its end at the latest. */
  public Source<Object, NotUsed> read() {
    return FileIO.fromPath(path)
        .mapMaterializedValue(read -> NotUsed.getInstance())
        .via(Compression.gzipDecompress(PIECE_BYTES))
        .via(Framing.lengthField(Integer.BYTES, 0, MAX_RECORD_BYTES, ByteOrder.BIG_ENDIAN))
        .map(frame -> Journal.CODEC.message(frame.drop(Integer.BYTES).toArray()))
        .mapError(Throwable.class, failure -> damaged(failure.toString()));
  }

  public IllegalArgumentException damaged(String how) {
    return new IllegalArgumentException(
        "%s is not a complete backup of a cluster journal: %s".formatted(path, how));
  }
}
