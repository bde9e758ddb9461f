package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one node recorded about another's crash. A timely detection counts whatever happens later. A
 * missing one is a violation if the observer had the full time for it.
 */
record Observation(Crash crash, String observer) {

  static final String INTERRUPTED = "detections that a restart or another fault interrupted";

  /** Enough for the default detector and for gossip, also after irregular heartbeats. */
  private static final long DETECTION = 15_000_000;

  static List<Observation> all(History history) {
    return Crash.all(history).stream()
        .flatMap(crash -> crash.observers().stream().map(it -> new Observation(crash, it)))
        .toList();
  }

  /** Returns the crashed node. */
  String node() {
    return crash.node();
  }

  /** Returns the changes of its health level on the observer, over the whole run. */
  List<Fields> levels() {
    return changes("level-changed", "peer");
  }

  /** Returns the changes of its gossip status on the observer, over the whole run. */
  List<Fields> statuses() {
    return changes("member-changed", "member");
  }

  private List<Fields> changes(String what, String subject) {
    return Crash.events(crash.history(), what)
        .filter(it -> it.text("node").equals(observer) && it.text(subject).equals(node()))
        .toList();
  }

  /** Returns whether the observer knew the node, and ran for the full time while that was down. */
  boolean hadTime() {
    return hasMetTheNode()
        && deadline() < crash.restart()
        && deadline() <= crash.faults().end()
        && throughout(time -> crash.faults().areWell(List.of(observer), time))
        && throughout(time -> !crash.faults().link(node(), observer).at(time).isSlow());
  }

  /**
   * Returns whether, in addition, all observers ran and were connected, so that they could agree.
   */
  boolean allHadTime() {
    return crash.observers().stream().allMatch(it -> new Observation(crash, it).hadTime())
        && throughout(time -> crash.faults().areWell(crash.observers(), time));
  }

  /** An observer that has just restarted may not have received any heartbeat of the node yet. */
  private boolean hasMetTheNode() {
    return crash.faults().deaths(observer).stream()
        .filter(death -> death <= crash.at())
        .allMatch(death -> between(levels(), death, crash.at()).findAny().isPresent());
  }

  private boolean throughout(LongPredicate condition) {
    return crash.faults().times().subSet(crash.at(), true, deadline(), true).stream()
        .allMatch(condition::test);
  }

  private long deadline() {
    return crash.at() + DETECTION;
  }

  /**
   * Returns the last change before the deadline and the node's restart. One from before the crash
   * counts only if it has stood for the full time.
   */
  Optional<Fields> verdict(List<Fields> changes) {
    long since = hadTime() ? Long.MIN_VALUE : crash.at();
    return between(changes, since, Math.min(deadline(), crash.restart()))
        .reduce((earlier, later) -> later);
  }

  /** Returns whether there was such a change after the node's restart. */
  boolean afterRestart(List<Fields> changes, Predicate<Fields> expected) {
    return between(changes, crash.restart(), Long.MAX_VALUE).anyMatch(expected);
  }

  private static Stream<Fields> between(List<Fields> changes, long after, long until) {
    return changes.stream().filter(it -> it.number("at") > after && it.number("at") <= until);
  }
}
