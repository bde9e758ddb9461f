package dev.troupe.checkers.history;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Exports histories in Jepsen's format, one EDN map per line, for other checkers such as Elle,
 * Knossos and Porcupine.
 *
 * <p>An unknown outcome becomes {@code :info}. Jepsen never reuses a process after {@code :info},
 * because its operation may still be in flight. Like Jepsen, the export therefore continues such a
 * process under a new number: the old one plus the number of processes. Apart from these numbers,
 * reading the export gives the same history.
 */
public final class Edn {
  private static final Pattern KEYWORD = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  private Edn() {}

  /**
   * Parses one EDN value into JSON.
   *
   * @throws HistoryException if the text is not exactly one value
   */
  public static JsonNode value(String text) {
    EdnParser values = new EdnParser(new Text(text));
    try {
      JsonNode value = values.next();
      if (values.peek() != Text.END) {
        throw new HistoryException("more than one value");
      }
      return value;
    } catch (IOException e) {
      throw new UncheckedIOException("a text in memory cannot fail", e);
    }
  }

  /** Writes a history to a file, replacing it. */
  public static void write(History history, Path file) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      for (String line : lines(history)) {
        out.write(line);
        out.write('\n');
      }
    }
  }

  /** Returns the history as lines of EDN, in order. */
  public static List<String> lines(History history) {
    int processes = history.operations().stream().mapToInt(Operation::process).max().orElse(0) + 1;
    Map<Integer, Long> numbers = new TreeMap<>();
    List<String> lines = new ArrayList<>();
    for (Operation op : history.operations()) {
      long number = numbers.getOrDefault(op.process(), (long) op.process());
      lines.add(line(op, number));
      if (op.type() == Operation.Type.UNKNOWN) {
        numbers.put(op.process(), number + processes);
      }
    }
    return lines;
  }

  private static String line(Operation op, long process) {
    StringBuilder line = new StringBuilder();
    line.append("{:index ").append(op.index());
    line.append(", :time ").append(op.timeNanos());
    line.append(", :process ").append(process);
    line.append(", :type :").append(Jepsen.label(op.type()));
    line.append(", :f ").append(key(op.function()));
    line.append(", :value ").append(value(op.value()));
    if (!op.error().isEmpty()) {
      line.append(", :error ").append(string(op.error()));
    }
    return line.append('}').toString();
  }

  private static String value(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT ->
          node.propertyStream()
              .map(field -> key(field.getKey()) + " " + value(field.getValue()))
              .collect(joining(", ", "{", "}"));
      case ARRAY -> node.valueStream().map(Edn::value).collect(joining(" ", "[", "]"));
      case STRING -> string(node.textValue());
      case NUMBER -> number(node);
      case BOOLEAN -> node.asText();
      case NULL, MISSING -> "nil";
      case BINARY, POJO ->
          throw new HistoryException("a value of kind " + node.getNodeType() + " is no JSON");
    };
  }

  /** A long needs no mark in EDN; wider integers end in N, decimals in M to stay exact. */
  private static String number(JsonNode node) {
    if (node.isIntegralNumber()) {
      return node.canConvertToLong() ? node.asText() : node.bigIntegerValue() + "N";
    }
    return node.isBigDecimal() ? node.decimalValue() + "M" : node.asText();
  }

  private static String key(String name) {
    return KEYWORD.matcher(name).matches() ? ":" + name : string(name);
  }

  private static String string(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char c : text.toCharArray()) {
      switch (c) {
        case '"' -> quoted.append("\\\"");
        case '\\' -> quoted.append("\\\\");
        case '\n' -> quoted.append("\\n");
        case '\r' -> quoted.append("\\r");
        case '\t' -> quoted.append("\\t");
        default -> quoted.append(c < ' ' ? "\\u%04x".formatted((int) c) : c);
      }
    }
    return quoted.append('"').toString();
  }
}
