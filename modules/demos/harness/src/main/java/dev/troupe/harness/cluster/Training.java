package dev.troupe.harness.cluster;

import dev.troupe.harness.support.Tooling;
import dev.troupe.harness.world.WorldException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Provides the class-data archive. If there is none, starts the cluster once to find out which
 * classes a node loads, and builds it. A failure only makes startup slower, so it is reported but
 * not thrown.
 */
final class Training {

  private Training() {}

  static Optional<Path> archive(
      ClusterSpec spec,
      Path cache,
      ClassPath classPath,
      Consumer<String> progress,
      RandomGenerator random) {
    try {
      Files.createDirectories(cache);
      ClassDataArchive archive = new ClassDataArchive(cache, classPath);
      if (!archive.exists()) {
        make(spec, archive, progress, random);
      }
      return Optional.of(archive.file());
    } catch (IOException | UncheckedIOException | WorldException e) {
      progress.accept("no class-data archive, so nodes start slower: " + firstLine(e));
      return Optional.empty();
    }
  }

  private static void make(
      ClusterSpec spec, ClassDataArchive archive, Consumer<String> progress, RandomGenerator random)
      throws IOException {
    Path folder = archive.trainingFolder();
    Path list = folder.resolve("classes.txt").toAbsolutePath();
    ClusterSpec silent = spec.withRunFolder(folder).withArchiveCache(Optional.empty());
    progress.accept("making a class-data archive, once: a trial start shows what nodes load");
    try {
      Files.createDirectories(folder);
      try (ClusterWorld world = ClusterWorld.open(silent, line -> {}, random)) {
        world.recordClasses(list);
        world.start();
        world.endGently(spec.nodes().get(0).id());
      }
      progress.accept("making a class-data archive: writing it");
      archive.make(list);
      progress.accept(
          "class-data archive made: %s, %d MB"
              .formatted(archive.file(), Files.size(archive.file()) >> 20));
    } finally {
      Tooling.deleteFolder(folder);
    }
  }

  private static String firstLine(Exception e) {
    // The message of many IOExceptions is a path alone.
    return (e instanceof IOException ? e.toString() : String.valueOf(e.getMessage()))
        .lines()
        .findFirst()
        .orElse(e.toString());
  }
}
