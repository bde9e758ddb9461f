package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A crash of a node. Times are in microseconds since the start of the workload.
 *
 * @param observers the other nodes
 */
record Crash(History history, FaultTimeline faults, String node, long at, List<String> observers) {

  static List<Crash> all(History history) {
    var faults = FaultTimeline.of(history);
    var nodes = history.calls("node").stream().map(it -> Fields.argument(it).text("node")).toList();
    var crashes = new ArrayList<Crash>();
    for (String node : nodes) {
      var others = nodes.stream().filter(it -> !it.equals(node)).toList();
      faults.deaths(node).forEach(at -> crashes.add(new Crash(history, faults, node, at, others)));
    }
    return crashes;
  }

  /** Returns the recorded trace events of one kind, in order. */
  static Stream<Fields> events(History history, String what) {
    return history.calls(what).stream()
        .map(Fields::argument)
        .sorted(Comparator.comparingLong(it -> it.number("at")));
  }

  /** Returns when the node was started again, or the maximum value. */
  long restart() {
    return faults.starts(node).stream().filter(it -> it >= at).findFirst().orElse(Long.MAX_VALUE);
  }

  /** Returns whether all nodes run at the end, so that each could see this one return. */
  boolean isHealed() {
    return faults.isUpInTheEnd(node) && faults.areWell(observers, faults.end());
  }
}
