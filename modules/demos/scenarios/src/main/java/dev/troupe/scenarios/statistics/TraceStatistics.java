package dev.troupe.scenarios.statistics;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The queries that the workloads use to count what happened in a run. */
public abstract class TraceStatistics {

  protected final Recording run;

  /** The events that count, in time order. */
  protected final List<TraceEvent> events;

  protected TraceStatistics(Recording run, Stream<TraceEvent> events) {
    this.run = run;
    this.events = events.sorted(Comparator.comparingLong(TraceEvent::atMicros)).toList();
  }

  /** Counts the events of this name. */
  public final long count(String what) {
    return events(what).count();
  }

  /** Counts the events of this name whose detail has this value. */
  protected final long count(String what, String detail, String value) {
    return events(what).filter(event -> event.text(detail).equals(value)).count();
  }

  protected final Stream<TraceEvent> events(String what) {
    return events.stream().filter(event -> event.what().equals(what));
  }

  /**
   * Counts the events that pass a test, which also gets the nodes that are in some state just
   * before the event.
   *
   * @param enters the event with which a node enters the state
   * @param leaves the event with which it leaves
   */
  protected final long countWhile(
      String enters, String leaves, BiPredicate<TraceEvent, Set<String>> test) {
    Set<String> nodes = new TreeSet<>();
    long count = 0;
    for (TraceEvent event : events) {
      count += test.test(event, nodes) ? 1 : 0;
      if (event.what().equals(enters)) {
        nodes.add(event.node());
      } else if (event.what().equals(leaves)) {
        nodes.remove(event.node());
      }
    }
    return count;
  }

  /** Returns the event's time on the history's clock. */
  protected final long nanos(TraceEvent event) {
    return run.zeroNanos() + 1000 * (event.atMicros() - run.zeroMicros());
  }

  /** Returns whether a link delivers messages after this {@code link} event. */
  protected static boolean isOpen(TraceEvent link) {
    return List.of("pass", "slow", "reset").contains(link.text("rule"));
  }
}
