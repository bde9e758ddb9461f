package dev.troupe.harness.cluster;

import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A class-data archive of the libraries (JEP 310, 350), which JVMs map instead of loading and
 * verifying some ten thousand classes. It excludes Troupe's own classes, because an archive that
 * names a rebuilt jar is silently ignored. Its name includes a hash of the jars and the JDK, so
 * each class path gets its own archive.
 */
public final class ClassDataArchive {

  private static final int LIMIT_SECONDS = 120;

  private final Path cache;
  private final ClassPath classPath;
  private final String name;

  public ClassDataArchive(Path cache, ClassPath classPath) throws IOException {
    this.cache = cache.toAbsolutePath();
    this.classPath = classPath;
    this.name = "libraries-" + hash(classPath);
  }

  public Path file() {
    return cache.resolve(name + ".jsa");
  }

  public boolean exists() {
    return Files.isRegularFile(file());
  }

  /** Where a training run may keep its files. */
  Path trainingFolder() {
    return cache.resolve(name + "-training-" + ProcessHandle.current().pid());
  }

  /**
   * Builds the archive from the classes that a training run loaded.
   *
   * @throws IOException with the cause and the location of the tool's output
   */
  public void make(Path classList) throws IOException {
    Path draft = cache.resolve(name + "." + ProcessHandle.current().pid() + ".draft");
    try {
      run(
          List.of(
              "-Xshare:dump",
              "-XX:SharedClassListFile=" + classList,
              "-XX:SharedArchiveFile=" + draft,
              "-cp",
              classPath.joinedLibraries()));
      // By default a JVM silently ignores an unusable archive; here it must fail.
      List<String> check = new ArrayList<>(ClusterSpec.DEFAULT_JVM_FLAGS);
      check.addAll(
          List.of(
              "-Xshare:on",
              "-XX:SharedArchiveFile=" + draft,
              "-cp",
              classPath.joined(),
              "-version"));
      run(check);
      // Concurrent builds produce the same archive, so the last one may win.
      Files.move(draft, file(), StandardCopyOption.ATOMIC_MOVE);
      Files.deleteIfExists(log()); // It warns about every class that was excluded on purpose.
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private void run(List<String> arguments) throws IOException {
    Path log = log();
    List<String> command = new ArrayList<>();
    command.add(java());
    command.addAll(arguments);
    try (var spawner = new Spawner()) {
      Process process = spawner.start(command, cache, log);
      if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("java took more than " + LIMIT_SECONDS + " s, see " + log);
      }
      if (process.exitValue() != 0) {
        throw new IOException("java ended with code " + process.exitValue() + ", see " + log);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted", e);
    }
  }

  private Path log() {
    return cache.resolve(name + ".log");
  }

  /** Nodes use the launcher's JDK. */
  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  private static String hash(ClassPath classPath) throws IOException {
    StringBuilder text = new StringBuilder(System.getProperty("java.home"));
    text.append(System.getProperty("java.vm.version"));
    for (Path jar : classPath.libraries()) {
      text.append('\n').append(jar).append(' ').append(Files.size(jar));
      text.append(' ').append(Files.getLastModifiedTime(jar).toMillis());
    }
    return HexFormat.of().formatHex(Tooling.sha256(text.toString()), 0, 8);
  }
}
