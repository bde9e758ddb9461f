package dev.troupe.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apiguardian.api.API;

/**
 * Reports the deletion of a journal's folder to the {@link JournalFailureSetup}. The journal itself
 * does not notice it, because writes to an open file still succeed.
 */
@API(status = API.Status.INTERNAL)
public final class FolderWatch {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ActorSystem system;
  private final Path folder;
  private volatile boolean isReported;

  private FolderWatch(ActorSystem system, Path folder) {
    this.system = system;
    this.folder = folder;
  }

  /** Watches the folder of a journal that has been opened, until the system shuts down. */
  public static void start(ActorSystem system, Path folder) {
    if (belongsToJUnit(folder)) {
      return;
    }
    var files = system.dispatchers().lookup("troupe.file-dispatcher");
    system
        .scheduler()
        .scheduleWithFixedDelay(INTERVAL, INTERVAL, new FolderWatch(system, folder)::check, files);
  }

  /** A system may outlive its test, as in a cached Spring context. An exit would end all tests. */
  private static boolean belongsToJUnit(Path folder) {
    Path prefix = Path.of(System.getProperty("java.io.tmpdir"), "junit").toAbsolutePath();
    return folder.toAbsolutePath().toString().startsWith(prefix.toString());
  }

  private void check() {
    if (!isReported
        && isDeleted()
        && CoordinatedShutdown.get(system).getShutdownReason().isEmpty()) {
      isReported = true;
      String message =
          "The journal's folder %s was deleted or emptied, so what this node writes is lost when it stops. Find the cause, and restart the node"
              .formatted(folder);
      system.log().error(message);
      JournalFailureSetup.of(system).accept(new IOException(message));
    }
  }

  /** Another error, such as too many open files, proves nothing. */
  private boolean isDeleted() {
    try (var files = Files.list(folder)) {
      return files.findAny().isEmpty();
    } catch (IOException | UncheckedIOException e) {
      return Files.notExists(folder);
    }
  }
}
