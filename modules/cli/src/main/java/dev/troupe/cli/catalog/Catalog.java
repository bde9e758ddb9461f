package dev.troupe.cli.catalog;

import dev.troupe.cli.support.Installation;
import dev.troupe.reports.live.Pattern;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The catalog of patterns, read from {@code patterns.tsv}. */
public final class Catalog {

  /**
   * @param main the class to read first; the pattern counts as implemented if the class exists
   * @param question see {@link Pattern}
   * @param scenario the scenario that shows the failure
   * @param failure what happens without the pattern, in the manual's words
   * @param remedy what the pattern does, in the manual's words
   */
  public record Row(
      String chapter,
      String pattern,
      String main,
      String question,
      String scenario,
      String failure,
      String remedy) {

    boolean isThere() {
      try {
        Class.forName(main, false, Catalog.class.getClassLoader());
        return true;
      } catch (ClassNotFoundException e) {
        return false;
      }
    }
  }

  private Catalog() {}

  public static List<Row> rows() {
    try (var in =
        new BufferedReader(
            new InputStreamReader(
                Catalog.class.getResourceAsStream("/dev/troupe/cli/patterns.tsv"),
                StandardCharsets.UTF_8))) {
      return in.lines()
          .map(line -> line.split("\t"))
          .map(c -> new Row(c[0], c[1], c[2], c[3], c[4], c[5], c[6]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the pattern whose failure this scenario shows, or an empty string if there is none. */
  public static String shownBy(String scenario) {
    return rows().stream()
        .filter(row -> row.scenario().equals(scenario))
        .map(Row::pattern)
        .findFirst()
        .orElse("");
  }

  /** Returns the implemented patterns, for the live page. */
  public static List<Pattern> told() {
    return rows().stream()
        .filter(Row::isThere)
        .map(
            row ->
                new Pattern(
                    row.chapter(),
                    row.pattern(),
                    row.failure(),
                    row.remedy(),
                    row.question(),
                    Installation.command() + " run " + row.scenario()))
        .toList();
  }
}
