package dev.troupe.scenarios.sagas;

import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.stage.Latencies;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  RunStatistics(Recording run) {
    super(run, run.later().stream());
  }

  /** Counts the orders with this outcome. */
  long ended(String outcome) {
    return count("saga-ended", "outcome", outcome);
  }

  /** Counts the crashes of a node that had an order in progress. */
  long crashedMidSaga() {
    Map<String, Set<String>> running = new TreeMap<>();
    long crashes = 0;
    for (TraceEvent event : events) {
      var here = running.computeIfAbsent(event.node(), node -> new TreeSet<>());
      switch (event.what()) {
        case "saga-started" -> here.add(event.text("saga"));
        case "saga-ended", "saga-parked" -> here.remove(event.text("saga"));
        case "crashed" -> crashes += here.isEmpty() ? 0 : 1;
        default -> {}
      }
    }
    return crashes;
  }

  /** Crashes of a node on which a view was being built. */
  long crashedWhileBuilding() {
    return countWhile(
        "view-building",
        "view-built",
        (it, building) -> it.what().equals("crashed") && building.contains(it.node()));
  }

  /** Returns the metrics of the payments view. */
  Map<String, Number> viewed() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("acknowledged", run.calls("place", Type.OK));
    figures.put("reports", run.calls("report", Type.OK));
    figures.put("reports-without-answer", run.calls("report", Type.FAIL));
    figures.put("rebuilt", run.later("view-built"));
    figures.put(
        "events-in-view",
        events("view-updated").mapToLong(it -> Long.parseLong(it.text("events"))).max().orElse(0));
    return figures;
  }

  /** Returns the duration of each finished order, in nanoseconds. */
  long[] durations() {
    Map<String, Long> began = new TreeMap<>();
    events("saga-started").forEach(e -> began.putIfAbsent(e.text("saga"), e.atMicros()));
    return events("saga-ended")
        .filter(event -> began.containsKey(event.text("saga")))
        .mapToLong(event -> 1000 * (event.atMicros() - began.get(event.text("saga"))))
        .toArray();
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("placed", run.history().calls("place").size());
    figures.put("acknowledged", run.calls("place", Type.OK));
    figures.put("completed", ended("COMPLETED"));
    figures.put("compensated", ended("COMPENSATED"));
    figures.put("parked", run.later("saga-parked"));
    figures.put("asked-again", run.later("step-retried"));
    figures.put("refunded", run.later("refunded"));
    figures.put("undone-before-done", run.later("undone-before-done"));
    figures.put("crashes", run.later("crashed"));
    figures.put("crashes-mid-saga", crashedMidSaga());
    Latencies.of(durations(), "order", figures);
    return figures;
  }
}
