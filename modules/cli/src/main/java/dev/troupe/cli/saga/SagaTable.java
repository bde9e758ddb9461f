package dev.troupe.cli.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.support.TextFormat;
import dev.troupe.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats sagas for a terminal. */
final class SagaTable {

  private static final int WIDTH = 100;

  private SagaTable() {}

  /** Returns one line per saga, and the counts by status. */
  static String list(JsonNode page) {
    var text = new StringBuilder();
    JsonNode sagas = page.path("sagas");
    var columns = new Columns(width(sagas, "id"), width(sagas, "state"));
    if (!sagas.isEmpty()) {
      text.append(columns.row("SAGA", "STATE", "SINCE", "NOTE"));
    }
    for (JsonNode saga : sagas) {
      boolean late = saga.path("past_deadline").asBoolean();
      text.append(
          columns.row(
              saga, "id", (late ? "past its deadline; " : "") + saga.path("note").asText()));
    }
    text.append(counts(page.path("counts"))).append('\n');
    text.append(TextFormat.nextPage(page, "sagas", "id"));
    return text.toString();
  }

  private static String counts(JsonNode counts) {
    List<String> parts = new ArrayList<>();
    for (var count : counts.properties()) {
      if (count.getValue().asLong() > 0) {
        parts.add(count.getValue().asLong() + " " + count.getKey());
      }
    }
    return parts.isEmpty() ? "no sagas" : "in all: " + String.join(", ", parts);
  }

  /** Returns one saga with its steps. */
  static String show(JsonNode saga) {
    var text = new StringBuilder();
    text.append(line("saga", saga.path("id").asText()));
    text.append(
        line(
            "definition",
            "%s, version %d"
                .formatted(saga.path("definition").asText(), saga.path("version").asInt())));
    text.append(
        line(
            "state",
            "%s since %s"
                .formatted(saga.path("state").asText(), second(saga.path("since").asText()))));
    if (!saga.path("note").asText().isEmpty()) {
      text.append(line("note", saga.path("note").asText()));
    }
    text.append(line("started", second(saga.path("started").asText())));
    if (saga.hasNonNull("deadline")) {
      boolean late = saga.path("past_deadline").asBoolean();
      text.append(
          line("deadline", second(saga.path("deadline").asText()) + (late ? ", passed" : "")));
    }
    saga.path("facts")
        .properties()
        .forEach(fact -> text.append(line(fact.getKey(), fact.getValue().asText())));
    JsonNode steps = saga.path("steps");
    var columns = new Columns(width(steps, "step"), width(steps, "state"));
    for (JsonNode step : steps) {
      String note = step.path("note").asText();
      String attempts = "attempts: " + step.path("attempts").asInt();
      text.append(columns.row(step, "step", attempts + (note.isEmpty() ? "" : "; " + note)));
      if (step.has("result")) {
        text.append("    result: " + TextFormat.clean(step.path("result").asText()) + "\n");
      }
    }
    return text + commands(saga.path("remedies"));
  }

  /** A finished saga has no remedies, and a node of version 0.5 reports none. */
  private static String commands(JsonNode remedies) {
    var commands = new ArrayList<String>();
    Stream.of("stop", "cancel")
        .filter(it -> remedies.path(it).asBoolean())
        .forEach(it -> commands.add(it + " ID --reason TEXT"));
    remedies
        .path("signals")
        .forEach(it -> commands.add("signal ID %s JSON --id SIGNAL-ID".formatted(quoted(it))));
    remedies
        .path("settle_done")
        .forEach(
            it ->
                commands.add(
                    "settle ID %s done [--result JSON] --reason TEXT".formatted(quoted(it))));
    remedies
        .path("settle_undone")
        .forEach(it -> commands.add("settle ID %s undone --reason TEXT".formatted(quoted(it))));
    if (remedies.path("resume").asBoolean()) {
      commands.add("resume ID");
    }
    if (remedies.path("abandon").asBoolean()) {
      commands.add("abandon ID --reason TEXT");
    }
    var text = new StringBuilder(commands.isEmpty() ? "" : "commands that apply now:\n");
    commands.forEach(it -> text.append("  troupe saga " + it + "\n"));
    String caveat = TextFormat.clean(remedies.path("caveat").asText());
    return text + (caveat.isEmpty() ? "" : caveat + "\n");
  }

  /** Returns a name as one word of a shell. */
  private static String quoted(JsonNode name) {
    String text = TextFormat.clean(name.asText());
    return text.matches("[\\w.-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  static String history(JsonNode history) {
    return TextFormat.table(history.path("events"), "at", "step", "event", "detail")
        + (history.path("complete").asBoolean()
            ? ""
            : "Not all of its events are available. This is the last change of each step.\n");
  }

  static String versions(JsonNode body) {
    String omission = TextFormat.clean(body.path("omission").asText());
    return TextFormat.table(body.path("versions"), "definition", "version", "unfinished", "note")
        + (omission.isEmpty() ? "" : omission + "\n");
  }

  private static String line(String name, String value) {
    return String.format(
        Locale.ROOT, "%-12s%s%n", TextFormat.clean(name) + ":", TextFormat.clean(value));
  }

  /** Aligns the rows of sagas or of steps. */
  private record Columns(int nameWidth, int stateWidth) {
    String row(JsonNode item, String nameField, String rest) {
      String since = second(item.path("since").asText());
      return row(item.path(nameField).asText(), item.path("state").asText(), since, rest);
    }

    String row(String name, String state, String since, String rest) {
      String row =
          String.format(
              Locale.ROOT,
              "  %-" + nameWidth + "s  %-" + stateWidth + "s  %-20s  %s",
              name,
              state,
              since,
              rest);
      return Texts.cut(
              TextFormat.clean(row.stripTrailing()), Math.max(WIDTH, nameWidth + WIDTH / 2))
          + "\n";
    }
  }

  private static int width(JsonNode rows, String field) {
    int width = 5;
    for (JsonNode row : rows) {
      width = Math.max(width, row.path(field).asText().length());
    }
    return width;
  }

  /** Truncates a timestamp to whole seconds. */
  private static String second(String instant) {
    return instant.replaceAll("\\.\\d+Z$", "Z");
  }
}
