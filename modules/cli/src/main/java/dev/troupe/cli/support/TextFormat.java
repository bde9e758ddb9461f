package dev.troupe.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats text for a terminal. */
public final class TextFormat {

  private static final int WIDTH = 96;

  private TextFormat() {}

  /**
   * Wraps the text to 96 characters after the indent, collapsing whitespace. Ends with a newline.
   */
  public static String wrapped(String text, String indent) {
    var lines = new StringBuilder();
    var line = new StringBuilder();
    for (String word : text.strip().split("\\s+")) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > WIDTH) {
        lines.append(indent).append(line).append('\n');
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    return lines.append(indent).append(line).append('\n').toString();
  }

  /**
   * Replaces control characters in untrusted text, which could otherwise control the terminal. It
   * drops the tab that ends the JSON of a stored value.
   */
  public static String clean(String text) {
    return text.replaceFirst("\t\\z", "").replaceAll("[\\p{Cc}\\p{Cs}]", "\uFFFD");
  }

  /** Aligns the columns of rows of equal length. */
  public static String table(List<List<String>> rows) {
    var format = new StringBuilder();
    for (int i = 0; i < rows.getFirst().size(); i++) {
      int column = i;
      int width = rows.stream().mapToInt(row -> row.get(column).length()).max().orElseThrow();
      format.append("%-").append(width + 2).append('s');
    }
    return rows.stream()
        .map(row -> format.toString().formatted(row.toArray()).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns a table of these fields of JSON objects. */
  public static String table(Iterable<JsonNode> objects, String... fields) {
    var rows = new ArrayList<List<String>>();
    rows.add(
        Stream.of(fields)
            .map(it -> it.replaceAll("_|(?=[A-Z])", " ").toUpperCase(Locale.ROOT))
            .toList());
    for (JsonNode object : objects) {
      rows.add(
          Stream.of(fields)
              .map(it -> clean(object.path(it).asText().replaceAll("\\R", " ")))
              .toList());
    }
    return table(rows);
  }

  /** Formats these fields of each JSON object with a pattern for one row. */
  public static String rows(String pattern, JsonNode objects, String... fields) {
    var text = new StringBuilder();
    for (JsonNode object : objects) {
      text.append(
          pattern.formatted(Stream.of(fields).map(it -> object.path(it).asText()).toArray()));
    }
    return text.toString();
  }

  /** Returns how to get the next page, if a response says that there is one. */
  public static String nextPage(JsonNode page, String list, String key) {
    JsonNode last = page.path(list).path(page.path(list).size() - 1);
    return page.path("more").asBoolean()
        ? "there are more: --after " + clean(last.path(key).asText()) + "\n"
        : "";
  }
}
