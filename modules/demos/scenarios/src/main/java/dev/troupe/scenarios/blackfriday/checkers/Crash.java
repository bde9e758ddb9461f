package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A crash of a node. Times are in microseconds since the start of the workload.
 *
 * @param observers the other nodes
 */
record Crash(History history, FaultTimeline faults, String node, long at, List<String> observers) {

  /** Enough for the default detector and for gossip, also after irregular heartbeats. */
  private static final long DETECTION = 15_000_000;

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

  /** Returns the crashes whose detection can be checked, and reports the others as skipped. */
  static List<Crash> isolated(History history, Findings findings) {
    List<Crash> all = all(history);
    List<Crash> isolated = all.stream().filter(Crash::isIsolated).toList();
    findings.skip(
        all.size() - isolated.size(),
        "crashes that were shorter than 15 s, or close to another fault");
    return isolated;
  }

  /** Returns the recorded trace events of one kind, in order. */
  static Stream<Fields> events(History history, String what) {
    return history.calls(what).stream()
        .map(Fields::argument)
        .sorted(Comparator.comparingLong(it -> it.number("at")));
  }

  /** Returns whether this was the only fault until every observer had to detect it. */
  private boolean isIsolated() {
    return faults.areWell(observers, at)
        && observers.stream().allMatch(this::hasMetTheNode)
        && faults.times().subSet(at, false, at + DETECTION, true).isEmpty()
        && at + DETECTION <= faults.end();
  }

  /** An observer that has just restarted may not have received any heartbeat of the node yet. */
  private boolean hasMetTheNode(String observer) {
    return faults.deaths(observer).stream()
        .filter(death -> death <= at)
        .allMatch(
            death ->
                levels(observer).anyMatch(it -> it.number("at") > death && it.number("at") <= at));
  }

  /** Returns whether all nodes run at the end, so that each could see this one return. */
  boolean isHealed() {
    return faults.isUpInTheEnd(node) && faults.areWell(observers, faults.end());
  }

  /** Returns the changes of the node's health level on an observer, over the whole run. */
  Stream<Fields> levels(String observer) {
    return seenBy(observer, "level-changed", "peer");
  }

  /** Returns the changes of the node's gossip status on an observer, over the whole run. */
  Stream<Fields> statuses(String observer) {
    return seenBy(observer, "member-changed", "member");
  }

  private Stream<Fields> seenBy(String observer, String what, String subject) {
    return events(history, what)
        .filter(it -> it.text("node").equals(observer) && it.text(subject).equals(node));
  }

  /** Returns the last of these changes before the crash had to be detected. */
  Optional<Fields> whenDue(Stream<Fields> changes) {
    return changes
        .filter(it -> it.number("at") <= at + DETECTION)
        .reduce((earlier, later) -> later);
  }

  /** Returns the changes that came after that. */
  Stream<Fields> afterwards(Stream<Fields> changes) {
    return changes.filter(it -> it.number("at") > at + DETECTION);
  }
}
