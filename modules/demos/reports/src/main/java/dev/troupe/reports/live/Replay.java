package dev.troupe.reports.live;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.html.ReportInput;
import dev.troupe.reports.outcome.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
    try {
      Files.writeString(file, page(input));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the recording %s cannot be written: %s. Name a folder that exists, is writable and has free space."
              .formatted(file, e.getMessage()),
          e);
    }
  }

  private static String page(ReportInput input) {
    String script = SCRIPTS.stream().map(Replay::inlined).collect(Collectors.joining());
    String policy =
        "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'sha256-%s'"
            .formatted(hash(script));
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
    return Web.script(name).replaceAll("(?m)^import .*\n", "").replaceAll("(?m)^export ", "");
  }

  private static String hash(String script) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every JDK has it
    }
  }

  private static ObjectNode recording(ReportInput input) {
    ObjectNode all = JSON.createObjectNode().put("scenario", input.outcome().scenario());
    var sides = all.putArray("sides");
    input
        .twin()
        .ifPresent(twin -> sides.add(side("twin", input.outcome().twin().orElseThrow(), twin)));
    sides.add(side("pattern", input.outcome().pattern(), input.pattern()));
    return all;
  }

  private static ObjectNode side(String role, RunResult judged, Recording run) {
    ObjectNode side = JSON.createObjectNode().put("role", role);
    side.put("verdict", judged.verdict().label()).put("end", run.duration().toMillis());
    side.set(
        "about", ShownWorld.facts(run.title(), run.group().orElse(""), run.nodes(), run.marks()));
    side.set("events", TraceConverter.json(told(run), run.zeroMicros()));
    return side;
  }

  private static List<TraceEvent> told(Recording run) {
    var telling = new TraceConverter(run.marks().unlisted());
    var told = new ArrayList<TraceEvent>();
    long tick = Long.MIN_VALUE;
    for (TraceEvent event :
        run.events().stream().sorted(Comparator.comparingLong(TraceEvent::atMicros)).toList()) {
      if (event.atMicros() >= tick) {
        told.addAll(telling.since(tick));
        tick = event.atMicros() + TICK_MICROS;
      }
      telling.take(event);
    }
    told.addAll(telling.since(tick));
    return told;
  }
}
