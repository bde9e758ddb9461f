package dev.troupe.scenarios.heartbeat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  /** Longer than the twin's timeout plus one heartbeat interval. */
  private static final long LONG_PAUSE = 2_600_000;

  /** Long enough for a node to suspect all its peers and to be due to declare them failed. */
  private static final long LONG_CUT = 5_000_000;

  RunStatistics(Recording run) {
    super(run, run.later().stream());
  }

  long changes(String to) {
    return count("level-changed", "to", to);
  }

  private static boolean isChange(TraceEvent event, String to) {
    return event.what().equals("level-changed") && event.text("to").equals(to);
  }

  /** Counts the pauses that exceeded the twin's timeout plus one heartbeat interval. */
  long longPauses() {
    Map<String, Long> paused = new TreeMap<>();
    long pauses = 0;
    for (TraceEvent event : events) {
      switch (event.what()) {
        case "paused" -> paused.put(event.node(), event.atMicros());
        case "resumed" -> {
          Long since = paused.remove(event.node());
          pauses += since != null && event.atMicros() - since > LONG_PAUSE ? 1 : 0;
        }
        case "crashed" -> paused.remove(event.node());
        default -> {}
      }
    }
    return pauses;
  }

  /**
   * Counts how often a running node received nothing for long enough to declare all peers failed.
   */
  long isolations() {
    Map<String, Set<String>> shut = new TreeMap<>();
    Map<String, Long> since = new TreeMap<>();
    long isolations = 0;
    for (TraceEvent event : events("link").toList()) {
      String to = event.text("to");
      Set<String> from = shut.computeIfAbsent(to, any -> new TreeSet<>());
      if (isOpen(event)) {
        from.remove(event.node());
        Long began = since.remove(to);
        isolations += began != null && event.atMicros() - began >= LONG_CUT ? 1 : 0;
      } else {
        from.add(event.node());
        if (from.size() == run.nodes().size() - 1) {
          since.putIfAbsent(to, event.atMicros());
        }
      }
    }
    return isolations;
  }

  /** Counts how often a node that was down was declared failed. */
  long deathsFound() {
    return countWhile(
        "crashed",
        "restarted",
        (it, down) -> isChange(it, "FAILED") && down.contains(it.text("peer")));
  }

  /** Counts how often an already slow link became slower than ever before. */
  long ramps() {
    Map<String, Long> slowest = new TreeMap<>();
    long ramps = 0;
    for (TraceEvent event : events) {
      if (event.what().equals("link") && event.text("rule").equals("slow")) {
        String way = event.node() + " " + event.text("to");
        long max = event.number("latency-ms") + event.number("jitter-ms");
        Long before = slowest.put(way, Math.max(max, slowest.getOrDefault(way, 0L)));
        ramps += before != null && max > before ? 1 : 0;
      }
    }
    return ramps;
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("suspected", changes("SUSPECT"));
    figures.put("failed", changes("FAILED"));
    figures.put("healthy-again", changes("HEALTHY"));
    figures.put("own-pauses", run.later("own-pause"));
    figures.put("cascades-halted", run.later("cascade-halted"));
    figures.put("deaths-found", deathsFound());
    return figures;
  }
}
