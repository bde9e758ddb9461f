package dev.troupe.journal.tools;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/**
 * The revisions that a migration has left in its target. Any other revision was written by an
 * actor. Thread-safe. Blocks on file I/O.
 */
final class SyncedRevisions {
  private static final String ABSENT = "0";

  /** The outcome of the write is unknown, so the next run accepts any revision. */
  private static final String WRITING = "writing";

  private final Path file;
  private final Properties revisions = new Properties();

  SyncedRevisions(Path file) {
    this.file = file;
    append("");
    try (var in = Files.newInputStream(file)) {
      revisions.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void beforeWrite(String id, GetObjectResult<?> present) {
    String known = revisions.getProperty(key(id), ABSENT);
    if (!known.equals(WRITING) && !known.equals(revision(present))) {
      throw new IllegalStateException(
          "cannot migrate %s: its state in the target may be newer, because %s does not record it. Use the same file for every run, and do not sync once actors use the target"
              .formatted(id, file));
    }
    put(key(id), WRITING);
  }

  void verified(String id, GetObjectResult<?> copy) {
    put(key(id), revision(copy));
  }

  private void put(String key, String revision) {
    if (!revision.equals(revisions.setProperty(key, revision))) {
      append("\n" + key + "=" + revision);
    }
  }

  private synchronized void append(String text) {
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String key(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8);
  }

  private static String revision(GetObjectResult<?> state) {
    return state.value().isPresent() ? Long.toString(state.revision()) : ABSENT;
  }
}
