package dev.troupe.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A test of a release that has to fail, because the result that it expects was wrong. */
record Correction(String release, TestName test) {

  /** The release and the test, and then the reason on indented lines. */
  private static final Pattern ENTRY = Pattern.compile("(\\S+) (\\S+#\\w+)(\\n +\\S.*)+");

  /**
   * Reads the list. Blank lines separate its entries.
   *
   * @throws IllegalArgumentException if an entry lacks its release, its method or its reason
   */
  static List<Correction> read(Path file) throws IOException {
    String text =
        Files.readAllLines(file).stream()
            .filter(line -> !line.startsWith("#"))
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"));
    return Stream.of(text.strip().split("\\n{2,}", -1))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> parse(file, entry))
        .toList();
  }

  private static Correction parse(Path file, String entry) {
    Matcher parts = ENTRY.matcher(entry);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          ("%s cannot be read at '%s'. Write RELEASE CLASS#METHOD, the reason on indented lines,"
                  + " and a blank line.")
              .formatted(file, entry.lines().findFirst().orElseThrow()));
    }
    return new Correction(parts.group(1), TestName.parse(parts.group(2)));
  }
}
