package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.core.trace.TraceEvent;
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

  static List<Observation> all(Timeline run) {
    return Crash.all(run).stream()
        .flatMap(crash -> crash.observers().stream().map(it -> new Observation(crash, it)))
        .toList();
  }

  /** Returns the crashed node. */
  String node() {
    return crash.node();
  }

  /** Returns the changes of its health level on the observer, over the whole run. */
  List<TraceEvent> levels() {
    return changes("level-changed", "peer");
  }

  /** Returns the changes of its gossip status on the observer, over the whole run. */
  List<TraceEvent> statuses() {
    return changes("member-changed", "member");
  }

  private List<TraceEvent> changes(String what, String subject) {
    return crash
        .run()
        .events(what)
        .filter(it -> it.node().equals(observer) && it.text(subject).equals(node()))
        .toList();
  }

  /** Returns whether the observer knew the node, and ran for the full time while that was down. */
  boolean hadTime() {
    return hasMetTheNode()
        && deadline() < crash.restart()
        && deadline() <= crash.run().end()
        && throughout(time -> crash.run().areWell(List.of(observer), time))
        && throughout(time -> !crash.run().isSlow(node(), observer, time));
  }

  /**
   * Returns whether, in addition, all observers ran and were connected, so that they could agree.
   */
  boolean allHadTime() {
    return crash.observers().stream().allMatch(it -> new Observation(crash, it).hadTime())
        && throughout(time -> crash.run().areWell(crash.observers(), time));
  }

  /** An observer that has just restarted may not have received any heartbeat of the node yet. */
  private boolean hasMetTheNode() {
    return crash
        .run()
        .deaths(observer)
        .filter(death -> death <= crash.at())
        .allMatch(death -> between(levels(), death, crash.at()).findAny().isPresent());
  }

  private boolean throughout(LongPredicate condition) {
    return crash
        .run()
        .times()
        .filter(it -> it >= crash.at() && it <= deadline())
        .allMatch(condition);
  }

  private long deadline() {
    return crash.at() + DETECTION;
  }

  /**
   * Returns the last change before the deadline and the node's restart. One from before the crash
   * counts only if it has stood for the full time.
   */
  Optional<TraceEvent> verdict(List<TraceEvent> changes) {
    long since = hadTime() ? Long.MIN_VALUE : crash.at();
    return between(changes, since, Math.min(deadline(), crash.restart()))
        .reduce((earlier, later) -> later);
  }

  /** Returns whether there was such a change after the node's restart. */
  boolean afterRestart(List<TraceEvent> changes, Predicate<TraceEvent> expected) {
    return between(changes, crash.restart(), Long.MAX_VALUE).anyMatch(expected);
  }

  /**
   * Returns whether a timely detection came while the node was already starting again, and its
   * return followed.
   */
  boolean detectedDuringRestart(
      List<TraceEvent> changes, Predicate<TraceEvent> isDetection, Predicate<TraceEvent> isReturn) {
    return between(changes, crash.restart(), deadline())
        .findFirst()
        .filter(isDetection)
        .filter(it -> between(changes, it.atMicros(), Long.MAX_VALUE).anyMatch(isReturn))
        .isPresent();
  }

  private static Stream<TraceEvent> between(List<TraceEvent> changes, long after, long until) {
    return changes.stream().filter(it -> it.atMicros() > after && it.atMicros() <= until);
  }
}
