package com.example.market;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.simulation.Release;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the releases. Each is the package {@code v1}, overlaid with the enabled changes from
 * {@code v2} and then from one later package, and renamed to {@code v0}. So a class keeps its name
 * when it changes.
 */
final class Releases {
  private record Change(Feature feature, int release, String type) {}

  private static final String PACKAGE = "com/example/market/v";
  private static final List<Change> CHANGES =
      List.of(
          new Change(Feature.FIXED_BUG, 2, "Credit"),
          new Change(Feature.ADDED_STATE_FIELD, 2, "Ledger"),
          new Change(Feature.NEW_COMMAND, 2, "Commands"),
          new Change(Feature.NEW_ENUM_CONSTANT, 2, "Shipping"),
          new Change(Feature.ADDED_AND_REMOVED_DATA_FIELD, 2, "Order"),
          new Change(Feature.ADDED_AND_REMOVED_DATA_FIELD, 3, "Order"),
          new Change(Feature.RENAMED_FIELD, 2, "Stock"),
          new Change(Feature.RENAMED_FIELD, 3, "Stock"),
          new Change(Feature.REVERTED_RELEASE, 2, "Ledger"),
          new Change(Feature.REVERTED_RELEASE, 4, "Ledger"),
          new Change(Feature.REVERTED_RELEASE, 5, "Ledger"));
  private static final String MIGRATION =
      "pekko.serialization.jackson.migrations { \"%1$s\" = \"%1$s$Migration\" }"
          .formatted("com.example.market.v0.Stock");
  private static final Map<List<Change>, Release> BUILT = new HashMap<>();

  private Releases() {}

  static synchronized Release of(int number, Run run) {
    var changes =
        CHANGES.stream()
            .filter(it -> it.release == number || (it.release == 2 && number > 2))
            .filter(it -> run.has(it.feature))
            .toList();
    return Release.of(number + ".0.0", BUILT.computeIfAbsent(changes, Releases::build))
        .withSettings("market.release = " + number)
        .withSettings(number > 1 && run.has(Feature.RENAMED_FIELD) ? MIGRATION : "");
  }

  private static Release build(List<Change> changes) {
    try {
      Path classes =
          Path.of(Releases.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path build =
          Files.createTempDirectory(
              Files.createDirectories(classes.resolveSibling("releases")), "");
      Path target = Files.createDirectories(build.resolve(PACKAGE + 0));
      copy(classes.resolve(PACKAGE + 1), "*", target);
      for (Change change : changes) {
        copy(classes.resolve(PACKAGE + change.release), change.type + "[.$]*", target);
      }
      return Release.load("0.0.0", build, "com.example.market.v0.Main", "guardian");
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("cannot build a release with " + changes, e);
    }
  }

  /** The names have the same length, so replacing their bytes leaves a valid class file. */
  private static void copy(Path folder, String glob, Path target) throws IOException {
    try (var files = Files.newDirectoryStream(folder, glob)) {
      for (Path file : files) {
        String renamed =
            Files.readString(file, ISO_8859_1).replaceAll(PACKAGE + "\\d", PACKAGE + 0);
        Files.writeString(target.resolve(file.getFileName()), renamed, ISO_8859_1);
      }
    }
  }
}
