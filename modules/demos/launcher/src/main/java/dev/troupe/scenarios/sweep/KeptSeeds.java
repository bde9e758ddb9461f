package dev.troupe.scenarios.sweep;

import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.text.Utf8;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Regression seeds, stored beside the script in {@code NAME.seeds}: one seed per line; {@code #}
 * starts a comment.
 */
public final class KeptSeeds {

  private KeptSeeds() {}

  /** Returns the script's seeds file, which need not exist. */
  public static Path file(Script script) {
    return script.source().resolveSibling(script.name() + ".seeds");
  }

  /**
   * Returns the kept seeds in file order.
   *
   * @throws UncheckedIOException if the file exists but cannot be read, or a line is not a seed
   */
  public static List<Long> read(Script script) {
    Path file = file(script);
    if (!Files.exists(file)) {
      return List.of();
    }
    var seeds = new ArrayList<Long>();
    try {
      for (String line : Utf8.read(file).split("\n")) {
        String seed = line.replaceFirst("#.*", "").strip();
        if (!seed.isEmpty()) {
          seeds.add(Long.parseLong(seed));
        }
      }
    } catch (IOException e) {
      throw unusable(file, e);
    } catch (NumberFormatException e) {
      throw unusable(file, new IOException("a line is not a number: " + e.getMessage()));
    }
    seeds.removeIf(it -> JobRegistry.isCalm(script, it)); // Each sweep runs it anyway.
    return seeds;
  }

  /**
   * Appends the seeds that the file does not have yet.
   *
   * @return the file
   */
  public static Path keep(Script script, Collection<Long> seeds) {
    Path file = file(script);
    var known = read(script);
    var lines = new ArrayList<String>();
    seeds.stream().filter(seed -> !known.contains(seed)).map(Object::toString).forEach(lines::add);
    try {
      if (Files.exists(file) && !Files.readString(file).matches("(?s)|.*\n")) {
        lines.addFirst(""); // the last line has no line feed
      }
      Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw unusable(file, e);
    }
    return file;
  }

  private static UncheckedIOException unusable(Path file, IOException e) {
    return new UncheckedIOException(
        "the seeds kept in %s cannot be used: %s".formatted(file, e.getMessage()), e);
  }
}
