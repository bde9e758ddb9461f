package dev.troupe.scenarios.blackfriday.checkers;

import dev.troupe.core.trace.TraceEvent;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A run's faults, and what its nodes made of them. Times are those of the trace's events. */
public final class Timeline {
  private static final List<String> DEATHS = List.of("crashed", "node-exited", "node-restarted");
  private static final List<String> CHANGES =
      List.of("node-started", "member-up", "paused", "resumed", "link");
  private static final List<String> OBSERVATIONS =
      List.of("level-changed", "member-changed", "step-decided", "saga-ended");

  private final List<String> nodes;
  private final List<TraceEvent> events;
  private final List<TraceEvent> faults;
  private final long end;

  /**
   * @param events in order
   * @param end when the audit ended
   */
  public Timeline(List<String> nodes, List<TraceEvent> events, long end) {
    this.nodes = nodes;
    this.events = events;
    this.faults =
        events.stream()
            .filter(it -> DEATHS.contains(it.what()) || CHANGES.contains(it.what()))
            .toList();
    this.end = end;
  }

  /** Returns the names of the events that it needs. */
  public static String[] eventNames() {
    return Stream.of(DEATHS, CHANGES, OBSERVATIONS).flatMap(List::stream).toArray(String[]::new);
  }

  List<String> nodes() {
    return nodes;
  }

  long end() {
    return end;
  }

  Stream<TraceEvent> events(String what) {
    return events.stream().filter(it -> it.what().equals(what));
  }

  /** Returns the times of all faults and healings. */
  LongStream times() {
    return faults.stream().mapToLong(TraceEvent::atMicros);
  }

  LongStream deaths(String node) {
    return of(node, DEATHS).mapToLong(TraceEvent::atMicros);
  }

  LongStream starts(String node) {
    return of(node, List.of("node-started")).mapToLong(TraceEvent::atMicros);
  }

  /** Returns whether the node is a member of its cluster at this time, and is not paused. */
  boolean isUp(String node, long time) {
    long death = deaths(node).filter(it -> it <= time).max().orElse(Long.MIN_VALUE);
    boolean hasJoined =
        death == Long.MIN_VALUE
            || last(of(node, List.of("member-up")), time)
                .filter(it -> it.atMicros() >= death)
                .isPresent();
    return hasJoined
        && last(of(node, List.of("paused", "resumed", "member-up")), time)
            .filter(it -> it.what().equals("paused"))
            .isEmpty();
  }

  /** Returns whether at this time these nodes are all up, with healthy links between them. */
  boolean areWell(Collection<String> some, long time) {
    return some.stream()
        .allMatch(
            from ->
                isUp(from, time)
                    && some.stream().allMatch(to -> rule(from, to, time).matches("pass|reset")));
  }

  boolean isSlow(String from, String to, long time) {
    return rule(from, to, time).equals("slow");
  }

  private String rule(String from, String to, long time) {
    return last(of(from, List.of("link")).filter(it -> it.text("to").equals(to)), time)
        .map(it -> it.text("rule"))
        .orElse("pass");
  }

  private Stream<TraceEvent> of(String node, List<String> names) {
    return faults.stream().filter(it -> it.node().equals(node) && names.contains(it.what()));
  }

  private static Optional<TraceEvent> last(Stream<TraceEvent> some, long time) {
    return some.filter(it -> it.atMicros() <= time).reduce((earlier, later) -> later);
  }
}
