package dev.troupe.scenarios.gossip;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.scenarios.statistics.TraceStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the situations that a run reached after its clients started, and its metrics. */
final class RunStatistics extends TraceStatistics {

  RunStatistics(Recording run) {
    super(run, run.later().stream().filter(event -> !isTheLiars(event)));
  }

  /** The liar's own view is not evidence. */
  private static boolean isTheLiars(TraceEvent event) {
    return event.node().equals(Gossiping.LIAR) && !event.what().equals("lie-told");
  }

  long lies(String kind) {
    return count("lie-told", "kind", kind);
  }

  /** How often a node saw a member as failed. */
  long failures() {
    return count("member-changed", "status", "down");
  }

  /** Counts the restarts of crashed nodes. */
  long restarts() {
    String changed = "member-changed";
    return countWhile(
        "crashed", changed, (it, down) -> it.what().equals(changed) && down.contains(it.node()));
  }

  /** Counts the updates that were published while a link was broken. */
  long rumoursInACut() {
    var cuts = new TreeMap<Long, Boolean>();
    Set<String> shut = new TreeSet<>();
    for (TraceEvent event : events("link").toList()) {
      String way = event.node() + " " + event.text("to");
      if (isOpen(event)) {
        shut.remove(way);
      } else {
        shut.add(way);
      }
      cuts.put(event.atMicros() - run.zeroMicros(), !shut.isEmpty());
    }
    return rumours().stream()
        .map(call -> cuts.floorEntry(call.argument().path("at").asLong()))
        .filter(entry -> entry != null && entry.getValue())
        .count();
  }

  List<Call> rumours() {
    return Values.succeeded(run.history(), "rumour");
  }

  /** The most that a node sent in ten seconds, in kbit/s. */
  double maxSent() {
    return events("gossip-traffic")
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
    figures.put("most-sent-kbit-s", Math.round(10 * maxSent()) / 10.0);
    return figures;
  }
}
