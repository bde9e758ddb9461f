package dev.troupe.log.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** Operations on the files of a {@link Storage}. */
@API(status = API.Status.INTERNAL)
public final class StorageFiles {
  private StorageFiles() {}

  /** Deletes the files whose names match, and returns whether there were any. */
  public static boolean delete(Storage storage, Predicate<String> names) throws IOException {
    List<String> files = storage.list().stream().filter(names).toList();
    for (String file : files) {
      storage.delete(file);
    }
    return !files.isEmpty();
  }

  /** Returns the total size of the files whose names match. */
  public static long bytes(Storage storage, Predicate<String> names) throws IOException {
    long bytes = 0;
    for (String file : storage.list()) {
      try {
        bytes += names.test(file) ? storage.size(file) : 0;
      } catch (NoSuchFileException e) {
        // It was deleted or renamed since the listing.
      }
    }
    return bytes;
  }
}
