package dev.troupe.cli;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that no new package escapes NullAway, which looks only at marked packages. */
class NullMarkedTest {

  @Test
  void everyNewMainPackageIsNullMarked() throws IOException {
    Set<Path> older =
        Files.readAllLines(Path.of("../../conf/lint/unchecked-files.txt")).stream()
            .map(file -> Path.of(file).getParent())
            .collect(toSet());
    List<Path> roots = sourceRoots(Path.of(".."));
    assertThat(roots).isNotEmpty();

    for (Path root : roots) {
      try (var files = Files.walk(root)) {
        assertThat(files.filter(Files::isRegularFile).map(Path::getParent).distinct())
            .filteredOn(folder -> !older.contains(root.relativize(folder)))
            .allSatisfy(
                folder ->
                    assertThat(folder.resolve("package-info.java"))
                        .content()
                        .containsPattern("(?m)^@(org.jspecify.annotations.)?NullMarked$"));
      }
    }
  }

  /** Returns the main sources of the modules in a folder, without entering any build output. */
  private static List<Path> sourceRoots(Path folder) throws IOException {

    try (var modules = Files.walk(folder, 2)) {
      return modules
          .map(module -> module.resolve("src/main/java"))
          .filter(Files::isDirectory)
          .toList();
    }
  }
}
