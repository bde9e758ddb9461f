package dev.troupe.mutants;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.mutants.MutantRunner.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats results for a terminal of 100 columns, as Markdown, and as JSON. */
public final class Table {

  private static final int TEXT = 50;
  private static final int WIDTH = 100;

  private Table() {}

  /** Returns the column headings. */
  public static String head() {
    return row("mutant", "what it breaks, and what caught it", "seed", "s");
  }

  /** Formats the result of a mutant, in two or more lines. */
  public static String row(Result results) {
    Verdict verdict = results.verdict();
    String what =
        switch (verdict) {
          case Verdict.Caught caught -> "      caught by " + caught.by();
          default -> "      " + verdict.words() + ": " + firstLine(verdict.detail());
        };
    return wrapped(results.mutant(), seed(verdict), seconds(results)) + cut(what) + "\n";
  }

  /** Formats a mutant that was not run. */
  public static String row(Mutant mutant) {
    return wrapped(mutant, "", "") + cut("      killer: " + mutant.killer()) + "\n";
  }

  /** Puts the name in the first line, and wraps the description. */
  private static String wrapped(Mutant mutant, String seed, String seconds) {
    var text = new StringBuilder();
    List<String> lines = lines(mutant.breaks());
    text.append(row(mutant.shortName(), lines.getFirst(), seed, seconds));
    for (String line : lines.subList(1, lines.size())) {
      text.append(row("", line, "", ""));
    }
    return text.toString();
  }

  private static String row(String name, String text, String seed, String seconds) {
    String row = String.format(Locale.ROOT, "  %-30s %-50s %7s %6s", name, text, seed, seconds);
    return row.stripTrailing() + "\n";
  }

  private static List<String> lines(String text) {
    var lines = new ArrayList<String>();
    var line = new StringBuilder();
    for (String word : text.split(" ")) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > TEXT) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }

  private static String cut(String line) {
    return line.length() <= WIDTH ? line : line.substring(0, WIDTH - 1) + "…";
  }

  private static String firstLine(String text) {
    return text.lines().filter(line -> !line.isBlank()).findFirst().orElse("").strip();
  }

  private static String seed(Verdict verdict) {
    return verdict instanceof Verdict.Caught caught && caught.seed().isPresent()
        ? Long.toString(caught.seed().getAsLong())
        : "";
  }

  private static String seconds(Result results) {
    return String.format(Locale.ROOT, "%.1f", results.took().toMillis() / 1e3);
  }

  /** Writes a Markdown table. */
  public static void writeMarkdown(List<Result> results, Path file) {
    var text = new StringBuilder("| mutant | what it breaks | verdict | by | seed | s |\n");
    text.append("|---|---|---|---|---:|---:|\n");
    for (Result one : results) {
      Verdict verdict = one.verdict();
      text.append(
          "| %s | %s | %s | %s | %s | %s |\n"
              .formatted(
                  one.mutant().name(),
                  one.mutant().breaks(),
                  verdict.words(),
                  verdict instanceof Verdict.Caught caught
                      ? caught.by()
                      : firstLine(verdict.detail()).replace("|", "\\|"),
                  seed(verdict),
                  seconds(one)));
    }
    write(text.toString(), file);
  }

  /**
   * {@code {"mutants": [{"mutant", "pattern", "module", "breaks", "killer", "verdict", "by"?,
   * "seed"?, "detail", "seconds", "folder"}], "caught"}}.
   */
  public static void writeJson(List<Result> results, Path file) {
    ObjectNode all = JSON.createObjectNode();
    var mutants = all.putArray("mutants");
    for (Result one : results) {
      Mutant mutant = one.mutant();
      ObjectNode row = mutants.addObject().put("mutant", mutant.name());
      row.put("pattern", mutant.pattern()).put("module", mutant.module());
      row.put("breaks", mutant.breaks()).put("killer", mutant.killer().toString());
      row.put("verdict", one.verdict().words());
      if (one.verdict() instanceof Verdict.Caught caught) {
        row.put("by", caught.by());
        caught.seed().ifPresent(seed -> row.put("seed", seed));
      }
      row.put("detail", one.verdict().detail());
      row.put("seconds", one.took().toMillis() / 1e3).put("folder", one.folder().toString());
    }
    all.put("caught", results.stream().filter(one -> one.verdict().isCaught()).count());
    write(all.toPrettyString() + "\n", file);
  }

  private static void write(String text, Path file) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException("%s cannot be written: %s".formatted(file, e), e);
    }
  }
}
