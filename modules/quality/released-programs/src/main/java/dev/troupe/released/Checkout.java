package dev.troupe.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A checkout of Troupe that Maven has built. */
record Checkout(Path root) {

  static final String CLASSES = "target/classes";
  static final String TEST_CLASSES = "target/test-classes";

  /** Returns the folder of each compiled module, relative to the root. */
  List<Path> modules() throws IOException {
    try (var folders = Files.walk(root.resolve("modules"), 2)) {
      return folders
          .filter(it -> Files.exists(it.resolve("pom.xml")))
          .filter(it -> Files.isDirectory(it.resolve("target")))
          .map(root::relativize)
          .sorted()
          .toList();
    }
  }

  /** Returns the modules that the BOM lists. Only their classes can be public API. */
  List<Path> libraries() throws IOException {
    String bom = Files.readString(root.resolve("modules/bom/pom.xml"));
    return modules().stream()
        .filter(it -> bom.contains("<artifactId>troupe-" + it.getFileName() + "</artifactId>"))
        .toList();
  }

  /** Returns the folder of this name in each of the modules that has it. */
  List<Path> folders(List<Path> modules, String name) {
    return modules.stream()
        .map(it -> root.resolve(it).resolve(name))
        .filter(Files::isDirectory)
        .toList();
  }

  /** Copies the compiled tests of the libraries into the same modules of another checkout. */
  void copyTestsTo(Checkout other) throws IOException {
    for (Path folder : folders(libraries(), TEST_CLASSES)) {
      try (var files = Files.walk(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path target = other.root.resolve(root.relativize(file));
          Files.createDirectories(target.getParent());
          Files.copy(file, target);
        }
      }
    }
  }
}
