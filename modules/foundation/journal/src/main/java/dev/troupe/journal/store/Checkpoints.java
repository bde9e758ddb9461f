package dev.troupe.journal.store;

import dev.troupe.log.storage.ChecksummedFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Stores the index in files named by the log offset up to which they are complete. The newest two
 * are kept, so that there is one to fall back to.
 */
@API(status = API.Status.INTERNAL)
public record Checkpoints(Storage storage, Consumer<String> warnings) {

  /** An index that knows every record below this offset of the log. */
  record Checkpoint(long offset, Index index, int bytes) {
    static Checkpoint none() {
      return new Checkpoint(0, new Index(), 0);
    }
  }

  /** An index that is ready to be saved. */
  record Encoded(int version, List<ByteBuffer> body) {
    long bytes() {
      return body.stream().mapToLong(ByteBuffer::remaining).sum();
    }
  }

  private static final long MAGIC = 0x54524f5550454958L; // "TROUPEIX"

  /** Version 3 appends epochs and erasures. An index without either is written as version 2. */
  private static final int VERSION = 3;

  private static final int VERSION_WITHOUT_TRAILER = 2;
  private static final int KEPT = 2;
  private static final Pattern NAME = Pattern.compile("index-(\\d{20})\\.checkpoint");

  /** Returns the newest intact checkpoint, or an empty one. */
  Checkpoint load() throws IOException {
    for (String name : names(storage).reversed()) {
      try {
        ChecksummedFile file = ChecksummedFile.read(storage, name, MAGIC);
        if (file.version() == VERSION || file.version() == VERSION_WITHOUT_TRAILER) {
          ByteBuffer body = file.body();
          return new Checkpoint(offsetOf(name), Index.decode(body.duplicate()), body.remaining());
        }
        warnings.accept(
            "checkpoint %s in %s has version %d, this build reads version %d; it is passed over, and the log read from further back"
                .formatted(name, storage.describe(), file.version(), VERSION));
      } catch (CorruptFileException damaged) {
        warnings.accept(
            damaged.getMessage() + "; it is passed over, and the log read from further back");
      }
    }
    return Checkpoint.none();
  }

  /**
   * Returns an offset below which the log was durable. The file names prove it, even if their
   * content is unreadable.
   */
  public static long durable(Storage storage) throws IOException {
    return names(storage).stream().mapToLong(Checkpoints::offsetOf).max().orElse(0);
  }

  static Encoded encode(Index index) {
    return new Encoded(index.hasTrailer() ? VERSION : VERSION_WITHOUT_TRAILER, index.encode());
  }

  /** Writes a checkpoint durably, and deletes all older ones but the previous. */
  void save(long offset, Encoded index) throws IOException {
    String file = "index-%020d.checkpoint".formatted(offset);
    ChecksummedFile.write(storage, file, MAGIC, index.version(), index.body());
    deleteAllBut(KEPT);
  }

  /** Durably deletes all checkpoints but the newest. */
  void deleteAllButNewest() throws IOException {
    deleteAllBut(1);
    storage.forceFolder();
  }

  private void deleteAllBut(int newest) throws IOException {
    List<String> names = names(storage);
    for (String old : names.subList(0, Math.max(0, names.size() - newest))) {
      storage.delete(old);
    }
  }

  /** Deletes files that a crash left incomplete. */
  void deleteTemporaries() throws IOException {
    StorageFiles.delete(storage, file -> file.endsWith(ChecksummedFile.TEMPORARY_SUFFIX));
  }

  /** Returns the names of the checkpoints, oldest first. */
  public static List<String> names(Storage storage) throws IOException {
    return storage.list().stream().filter(name -> NAME.matcher(name).matches()).toList();
  }

  public static long offsetOf(String name) {
    return Long.parseLong(name.substring("index-".length(), "index-".length() + 20));
  }
}
