package dev.troupe.mutants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the modules of a checkout, which are in {@code modules} or in one of its groups. */
public final class Modules {

  private Modules() {}

  /**
   * Returns the directory of each module that has sources, by name.
   *
   * @param root the project's root directory
   */
  public static SortedMap<String, Path> of(Path root) {
    var modules = new TreeMap<String, Path>();
    for (Path entry : list(root.resolve("modules"))) {
      if (Files.isDirectory(entry)) {
        (isModule(entry) ? List.of(entry) : list(entry))
            .stream()
                .filter(Modules::isModule)
                .forEach(module -> modules.put(module.getFileName().toString(), module));
      }
    }
    return modules;
  }

  private static boolean isModule(Path directory) {
    return Files.isDirectory(directory.resolve("src"));
  }

  /** Returns the entries of a directory, sorted. */
  static List<Path> list(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "%s cannot be listed: %s; mutants need the project's sources".formatted(directory, e), e);
    }
  }
}
