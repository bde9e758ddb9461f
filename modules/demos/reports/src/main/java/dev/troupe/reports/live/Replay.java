package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.support.Tooling;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.html.ReportInput;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.simulation.chart.Html;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the live page with a recorded run, as one self-contained file. The URL fragment selects a
 * time, in seconds as in the report: {@code replay.html#side=twin&t=12.345}.
 */
public final class Replay {

  /** The interval at which a live cluster reports its write counts. */
  private static final long TICK_MICROS = 200_000;

  private static final List<String> SCRIPTS =
      List.of("dom.js", "cluster.js", "lanes.js", "nodes.js", "news.js", "replay.js");

  private Replay() {}

  /**
   * Writes it, replacing the file. The same input gives the same bytes.
   *
   * @throws UncheckedIOException naming the file when it cannot be written
   */
  public static void write(ReportInput input, Path file) {
    Html.write(page(input), file);
  }

  private static String page(ReportInput input) {
    String script = SCRIPTS.stream().map(Replay::inlined).collect(Collectors.joining());
    String policy =
        "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'sha256-%s'"
            .formatted(Base64.getEncoder().encodeToString(Tooling.sha256(script)));
    return Web.page()
        .replace(
            "<link rel=\"stylesheet\" href=\"live.css\">",
            "<meta http-equiv=\"Content-Security-Policy\" content=\"%s\">\n<style>%s</style>"
                .formatted(policy, Web.style()))
        .replace("<script type=\"module\" src=\"live.js\"></script>\n", "")
        .replace(
            "</body>",
            "<script type=\"application/json\" id=\"recording\">%s</script>\n<script type=\"module\">%s</script>\n</body>"
                .formatted(json(recording(input)), script));
  }

  /** Escapes everything that is not valid in UTF-8 or could close the script element. */
  private static String json(ObjectNode recording) {
    try {
      return JSON.writer()
          .with(JsonWriteFeature.ESCAPE_NON_ASCII)
          .writeValueAsString(recording)
          .replace("<", "\\u003c");
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a tree of plain values is always JSON", e);
    }
  }

  /** The modules are concatenated into one script, so imports and exports are removed. */
  private static String inlined(String name) {
    return Web.read(name).replaceAll("(?m)^import .*\n", "").replaceAll("(?m)^export ", "");
  }

  private static ObjectNode recording(ReportInput input) {
    ObjectNode all = JSON.createObjectNode().put("scenario", input.outcome().scenario());
    var sides = all.putArray("sides");
    input
        .twin()
        .ifPresent(twin -> sides.add(side("twin", input.outcome().twin().orElseThrow(), twin)));
    sides.add(side(input.outcome().subject(), input.outcome().pattern(), input.pattern()));
    return all;
  }

  private static ObjectNode side(String role, RunResult judged, Recording run) {
    ObjectNode side = JSON.createObjectNode().put("role", role);
    side.put("verdict", judged.verdict().label()).put("end", run.duration().toMillis());
    side.set(
        "about", ShownWorld.facts(run.title(), run.group().orElse(""), run.nodes(), run.marks()));
    side.set("events", TraceConverter.json(converted(run), run.zeroMicros()));
    return side;
  }

  private static List<TraceEvent> converted(Recording run) {
    var converter = new TraceConverter(new NotableEvents(run.marks(), run.group().orElse("")));
    var converted = new ArrayList<TraceEvent>();
    long tick = Long.MIN_VALUE;
    for (TraceEvent event :
        run.events().stream().sorted(Comparator.comparingLong(TraceEvent::atMicros)).toList()) {
      if (event.atMicros() >= tick) {
        converted.addAll(converter.since(tick));
        tick = event.atMicros() + TICK_MICROS;
      }
      converter.take(event);
    }
    converted.addAll(converter.since(tick));
    return converted;
  }
}
