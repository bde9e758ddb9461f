package dev.troupe.scenarios.gossip;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics {

  private final Recording run;
  private final List<TraceEvent> events;

  RunStatistics(Recording run) {
    this.run = run;
    this.events = run.later().stream().filter(event -> !isTheLiars(event)).toList();
  }

  /** The liar's own view is not evidence. */
  private static boolean isTheLiars(TraceEvent event) {
    return event.node().equals(Gossiping.LIAR) && !event.what().equals("lie-told");
  }

  long count(String what) {
    return events.stream().filter(event -> event.what().equals(what)).count();
  }

  long lies(String kind) {
    return events.stream()
        .filter(event -> event.what().equals("lie-told") && event.text("kind").equals(kind))
        .count();
  }

  /** How often a node saw a member as failed. */
  long failures() {
    return events.stream()
        .filter(
            event -> event.what().equals("member-changed") && event.text("status").equals("down"))
        .count();
  }

  /** Counts the restarts of crashed nodes. */
  long restarts() {
    Set<String> down = new TreeSet<>();
    long restarts = 0;
    for (TraceEvent event : events) {
      switch (event.what()) {
        case "crashed" -> down.add(event.node());
        case "member-changed" -> restarts += down.remove(event.node()) ? 1 : 0;
        default -> {}
      }
    }
    return restarts;
  }

  /** Counts the updates that were published while a link was broken. */
  long rumoursInACut() {
    var cuts = new TreeMap<Long, Boolean>();
    Set<String> shut = new TreeSet<>();
    for (TraceEvent event : events) {
      if (event.what().equals("link")) {
        String way = event.node() + " " + event.text("to");
        if (List.of("pass", "slow", "reset").contains(event.text("rule"))) {
          shut.remove(way);
        } else {
          shut.add(way);
        }
        cuts.put(event.atMicros() - run.zeroMicros(), !shut.isEmpty());
      }
    }
    return rumours().stream()
        .map(call -> cuts.floorEntry(call.argument().path("at").asLong()))
        .filter(entry -> entry != null && entry.getValue())
        .count();
  }

  List<Call> rumours() {
    return run.history().calls("rumour").stream()
        .filter(call -> call.outcome() == Type.OK)
        .toList();
  }

  /** The most that a node sent in ten seconds, in kbit/s. */
  double mostSent() {
    return events.stream()
        .filter(event -> event.what().equals("gossip-traffic"))
        .mapToDouble(event -> 8.0 * event.number("bytes") / Math.max(1, event.number("millis")))
        .max()
        .orElse(0);
  }

  /** Returns the metrics. Each name includes its unit. */
  Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    figures.put("rumours", rumours().size());
    figures.put("suspected", count("member-suspected"));
    figures.put("refuted", count("refuted"));
    figures.put("seen-failed", failures());
    figures.put("lies", count("lie-told"));
    figures.put("refused", count("gossip-refused"));
    figures.put("most-sent-kbit-s", Math.round(10 * mostSent()) / 10.0);
    return figures;
  }
}
