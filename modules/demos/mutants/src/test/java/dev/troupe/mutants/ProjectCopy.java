package dev.troupe.mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A project of the module {@code time} and the mutation tester, made of links, with mutants of its
 * own.
 */
public final class ProjectCopy {

  /** The whole project. */
  public static final Path HOME = root(Path.of("").toAbsolutePath());

  private static final Path PATCHES =
      HOME.resolve("modules/demos/mutants/src/test/resources/mutants/sample");

  private static final List<String> LINKED =
      List.of(
          "modules/foundation/time/src/main",
          "modules/foundation/time/src/test/java",
          "modules/foundation/time/target",
          "modules/demos/mutants/src/main",
          "modules/demos/mutants/target/classes",
          "modules/demos/mutants/target/tests.properties");

  private ProjectCopy() {}

  private static Path root(Path folder) {
    return Files.exists(folder.resolve("scripts/troupe")) ? folder : root(folder.getParent());
  }

  /**
   * @param names of the patches in the test's resources that the module gets
   * @return the project's root directory
   */
  public static Path with(Path folder, List<String> names) throws IOException {
    for (String linked : LINKED) {
      Path link = folder.resolve(linked);
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, HOME.resolve(linked));
    }
    Files.createDirectories(folder.resolve("modules/cli/target")); // the command writes runs there
    Path patches = folder.resolve("modules/foundation/time/src/test/mutants/sample");
    Files.createDirectories(patches);
    for (String name : names) {
      Files.copy(patch(name), patches.resolve(name + ".patch"));
    }
    return folder;
  }

  /** The file of a patch in the test's resources. */
  static Path patch(String name) {
    return PATCHES.resolve(name + ".patch");
  }
}
