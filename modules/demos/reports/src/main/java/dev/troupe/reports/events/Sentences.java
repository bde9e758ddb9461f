package dev.troupe.reports.events;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.troupe.core.trace.TraceEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Words a trace event: with its row in {@code sentences.txt}, or else as the node logs it. */
public final class Sentences {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)(?: ([a-z ]+))?}");
  private static final Map<String, List<Row>> OWN = read("sentences.txt");
  private static final Map<String, List<Row>> LOGGED = read("/dev/troupe/core/monitoring/logs.txt");

  /** The qualifier is a condition in {@code sentences.txt}, and a level in {@code logs.txt}. */
  private record Row(String event, String qualifier, String template) {}

  private Sentences() {}

  /** Returns the event's sentence. An unknown event is quoted with its details. */
  public static String of(TraceEvent event) {
    return find(event).orElseGet(() -> quote(event));
  }

  /** Returns the first sentence for this event whose details the event has. */
  public static Optional<String> find(TraceEvent event) {
    var own = rows(OWN, event).filter(row -> meets(event, row.qualifier())).map(Row::template);
    // The rest of a log line is advice for an operator.
    var logged =
        rows(LOGGED, event).map(row -> "{node} logs: " + row.template().split("\\. ", 2)[0]);
    return Stream.concat(own, logged)
        .filter(template -> hasDetails(event, template))
        .findFirst()
        .map(PLACEHOLDER::matcher)
        .map(
            template ->
                template.replaceAll(it -> Matcher.quoteReplacement(value(event, it))) + ".");
  }

  /** Returns whether a node logs this event as an error. */
  static boolean isError(TraceEvent event) {
    return rows(LOGGED, event).anyMatch(row -> row.qualifier().equals("ERROR"));
  }

  private static Stream<Row> rows(Map<String, List<Row>> table, TraceEvent event) {
    return table.getOrDefault(event.what(), List.of()).stream();
  }

  private static boolean meets(TraceEvent event, String condition) {
    String[] sides = condition.split("=", 2);
    return condition.isEmpty() || event.text(sides[0]).equals(sides[1]);
  }

  private static boolean hasDetails(TraceEvent event, String template) {
    return PLACEHOLDER
        .matcher(template)
        .results()
        .map(placeholder -> placeholder.group(1))
        .allMatch(name -> name.equals("node") || event.details().containsKey(name));
  }

  private static String value(TraceEvent event, MatchResult placeholder) {
    String name = placeholder.group(1);
    String noun = placeholder.group(2);
    String value = name.equals("node") ? event.node() : event.text(name);
    return noun == null ? value : value + " " + noun + (value.equals("1") ? "" : "s");
  }

  private static String quote(TraceEvent event) {
    String details =
        event.details().entrySet().stream()
            .map(it -> it.getKey() + " " + it.getValue())
            .collect(joining(", "));
    return "%s reports the event %s%s."
        .formatted(event.node(), event.what(), details.isEmpty() ? "" : " (" + details + ")");
  }

  private static Map<String, List<Row>> read(String resource) {
    try (var in = Objects.requireNonNull(Sentences.class.getResourceAsStream(resource), resource)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" *\\| *", -1)))
          .map(cells -> new Row(cells.getFirst(), cells.get(1), cells.getLast()))
          .collect(groupingBy(Row::event));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
