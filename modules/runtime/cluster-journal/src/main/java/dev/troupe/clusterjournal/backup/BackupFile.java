package dev.troupe.clusterjournal.backup;

import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.IOOperationIncompleteException;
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

  /** The suffix of a file while it is being written. */
  static final String INCOMPLETE = ".part";

  private static final long BYTES_PER_SPACE_CHECK = 1 << 20;

  /**
   * Writes to a temporary name, and renames the file once it is complete and durable. A failure
   * leaves no file.
   *
   * @param reserve the free space that must remain, because the journal may be on the same disk
   */
  public CompletionStage<Done> write(Source<Object, NotUsed> records, long reserve) {
    Path folder = path.toAbsolutePath().getParent();
    Path part = path.resolveSibling(path.getFileName() + INCOMPLETE);
    return Blocking.call(system, () -> create(part, folder))
        .thenCompose(created -> write(records, part, folder, reserve));
  }

  /** Creating the temporary file excludes a second backup to the same path. */
  private Path create(Path part, Path folder) throws IOException {
    if (Files.exists(path)) {
      throw new IllegalArgumentException(path + " already exists: choose a new file name");
    }
    if (!Files.isDirectory(folder)) {
      throw new IllegalArgumentException("the folder " + folder + " does not exist: create it");
    }
    try {
      boolean isPosix = part.getFileSystem().supportedFileAttributeViews().contains("posix");
      var ownerOnly = PosixFilePermissions.fromString("rw-------");
      return isPosix
          ? Files.createFile(part, PosixFilePermissions.asFileAttribute(ownerOnly))
          : Files.createFile(part);
    } catch (FileAlreadyExistsException e) {
      throw new IllegalArgumentException(
          "another backup is writing %s: wait for it, or choose a new file name. If its node has crashed, delete %s"
              .formatted(path, part),
          e);
    }
  }

  private CompletionStage<Done> write(
      Source<Object, NotUsed> records, Path part, Path folder, long reserve) {
    return records
        .map(BackupFile::framed)
        .via(Compression.gzip(FAST, false))
        .groupedWeighted(BYTES_PER_SPACE_CHECK, piece -> (long) piece.size())
        .mapAsync(1, pieces -> Blocking.call(system, () -> ifRoom(pieces, folder, reserve)))
        .mapConcat(pieces -> pieces)
        .toMat(FileIO.toPath(part, EnumSet.of(StandardOpenOption.WRITE)), Keep.right())
        .run(system)
        .thenCompose(written -> Blocking.call(system, () -> finish(part, folder)))
        .exceptionallyCompose(failure -> discard(part, failure));
  }

  private List<ByteString> ifRoom(List<ByteString> pieces, Path folder, long reserve)
      throws IOException {
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free - pieces.stream().mapToLong(ByteString::size).sum() < reserve) {
      throw new IllegalStateException(
          "the disk of %s is full: it has %d bytes free, and a backup leaves troupe.cluster-journal.backup.reserve = %d. Free some space, or keep fewer backups"
              .formatted(folder, free, reserve));
    }
    return pieces;
  }

  /** Deletes a file that is not a valid backup, and fails with the reason. */
  public <T> CompletionStage<T> discard(Path file, Throwable failure) {
    Throwable cause = Failures.cause(failure);
    Throwable reason =
        cause instanceof IOOperationIncompleteException && cause.getCause() != null
            ? Failures.cause(cause.getCause())
            : cause;
    return Blocking.call(system, () -> Files.deleteIfExists(file))
        .handle((deleted, ignored) -> reason)
        .thenCompose(CompletableFuture::failedStage);
  }

  private static ByteString framed(Object record) {
    byte[] bytes = Journal.CODEC.bytes(record);
    return ByteString.fromArrayUnsafe(
        ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array());
  }

  private Done finish(Path part, Path folder) throws IOException {
    try (var file = FileChannel.open(part, StandardOpenOption.WRITE)) {
      file.force(true);
    }
    Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
    try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
      names.force(true); // before retention deletes an older backup
    } catch (AccessDeniedException windows) {
      // A folder cannot be opened there.
    }
    return Done.getInstance();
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
