package dev.troupe.cli.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths of the installation, from the properties that the launcher script sets. */
public final class Installation {

  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  /** The system property with the user's project, if this command has that project's class path. */
  public static final String PROJECT = "troupe.scenario.project";

  private Installation() {}

  public static Optional<Path> project() {
    return Optional.ofNullable(System.getProperty(PROJECT)).map(Path::of);
  }

  /** Returns the root of the checkout or unpacked archive. Both contain {@code conf}. */
  public static Path folder() {
    return Path.of(System.getProperty("troupe.home", "."));
  }

  public static Path scenarios() {
    return folder().resolve("conf/scenarios");
  }

  /** Returns the command as the user typed it, for output that users copy. */
  public static String command() {
    return System.getProperty("troupe.command", "scripts/troupe");
  }

  /** Creates a new, unique folder for a run's files. */
  public static Path newRun(String name) {
    Path runs =
        project()
            .map(it -> it.resolve("target/scenarios"))
            .or(() -> built().map(target -> target.resolve("runs")))
            .orElseGet(() -> Path.of("troupe-runs").toAbsolutePath());
    String stamped = name + "-" + STAMP.format(LocalDateTime.now());
    try {
      Files.createDirectories(runs);
      for (int n = 1; ; n++) {
        try {
          return Files.createDirectory(runs.resolve(n == 1 ? stamped : stamped + "-" + n));
        } catch (FileAlreadyExistsException e) {
          // Another run started in the same second.
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot create a folder for the run's files in %s (%s): change to a writable folder"
              .formatted(runs, e),
          e);
    }
  }

  /** Returns the folder for class-data archives, which speed up node starts, if there is one. */
  public static Optional<Path> archives() {
    return built()
        .or(() -> cache().map(cache -> cache.resolve("troupe")))
        .map(folder -> folder.resolve("class-data"));
  }

  /** Returns the build folder of a writable checkout. A clean build removes its contents. */
  private static Optional<Path> built() {
    return Optional.of(folder().resolve("modules/cli/target")).filter(Files::isWritable);
  }

  /** Returns the user's cache folder according to the XDG Base Directory Specification. */
  private static Optional<Path> cache() {
    return Stream.of(
            Path.of(Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), "")),
            Path.of(System.getProperty("user.home"), ".cache"))
        .filter(Path::isAbsolute)
        .findFirst();
  }
}
