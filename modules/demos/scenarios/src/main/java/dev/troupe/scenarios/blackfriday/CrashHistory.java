package dev.troupe.scenarios.blackfriday;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.workload.Call;
import dev.troupe.workload.Run;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes a run's faults, and what its nodes made of them, as a history for the checks. */
final class CrashHistory {
  /** By trace event, the name of the fault in a {@code FaultTimeline}. */
  private static final Map<String, String> FAULTS =
      Map.of(
          "crashed", "crashed",
          "node-exited", "crashed",
          "node-restarted", "crashed",
          "node-started", "started",
          "member-up", "up",
          "paused", "paused",
          "resumed", "resumed",
          "link", "link");

  private static final List<String> OBSERVATIONS =
      List.of("level-changed", "member-changed", "step-decided", "saga-ended");

  private long nanos;
  private final HistoryRecorder history = HistoryRecorder.inMemory(() -> nanos);

  private CrashHistory() {}

  /**
   * @param audit its reads, which end the history
   */
  static History of(Run run, List<? extends Call<?, ?>> audit) {
    var names = Stream.concat(FAULTS.keySet().stream(), OBSERVATIONS.stream());
    List<TraceEvent> events = run.events(names.toArray(String[]::new));
    long begin = events.isEmpty() ? 0 : events.getFirst().atMicros() - 1;
    var all = new CrashHistory();
    run.nodes().forEach(node -> all.note("node", 0, object().put("node", node)));
    for (TraceEvent event : events) {
      ObjectNode fields = fields(event).put("at", event.atMicros() - begin);
      String fault = FAULTS.get(event.what());
      all.note(
          fault == null ? event.what() : "fault",
          event.atMicros() - begin,
          fault == null ? fields : fields.put("what", fault));
    }
    for (Call<?, ?> read : audit) {
      all.nanos = Math.max(all.nanos, 1000 * (micros(read.end()) - begin));
    }
    all.note("end", all.nanos / 1000, object());
    return all.history.history();
  }

  private static ObjectNode fields(TraceEvent event) {
    ObjectNode fields = object();
    event
        .details()
        .forEach(
            (name, value) -> {
              if (value instanceof Number) {
                fields.put(name, event.number(name));
              } else {
                fields.put(name, event.text(name));
              }
            });
    return fields.put("node", event.node());
  }

  private static long micros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  private void note(String function, long atMicros, ObjectNode fields) {
    nanos = 1000 * atMicros;
    history.invoke(0, function, fields);
    history.ok(0);
  }
}
