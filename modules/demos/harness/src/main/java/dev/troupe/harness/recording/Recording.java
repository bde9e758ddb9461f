package dev.troupe.harness.recording;

import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.Traffic;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The recorded run of the pattern or the twin.
 *
 * @param title such as {@code Naive twin: the ledger does not check tokens}
 * @param nodes in the order of their lanes
 * @param group the group whose leaders are drawn
 * @param marks how events are drawn
 * @param duration the length of the charts
 * @param zeroNanos the start of the charts on the clock of history and faults, usually the start of
 *     the workload
 * @param zeroMicros the same instant on the trace's clock
 * @param events the trace, in any order; earlier events count but are not drawn
 * @param history the clients' calls
 * @param faults the applied faults
 * @param traffic the messages between nodes, on the trace's clock
 * @param files the paths of other recorded files, by name
 */
public record Recording(
    String title,
    List<String> nodes,
    Optional<String> group,
    Marks marks,
    Duration duration,
    long zeroNanos,
    long zeroMicros,
    List<TraceEvent> events,
    History history,
    List<AppliedFault> faults,
    Traffic traffic,
    Map<String, String> files) {

  public Recording {
    nodes = List.copyOf(nodes);
    events = List.copyOf(events);
    faults = List.copyOf(faults);
    files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException(
          "the recording's duration is %s, so it cannot be rendered: pass a positive duration"
              .formatted(duration));
    }
  }

  /** Returns a copy with other marks. */
  public Recording drawn(Marks other) {
    return new Recording(
        title,
        nodes,
        group,
        other,
        duration,
        zeroNanos,
        zeroMicros,
        events,
        history,
        faults,
        traffic,
        files);
  }

  /** Returns the events after zero, in order. Events exactly at zero belong to the setup. */
  public List<TraceEvent> later() {
    return events.stream()
        .filter(event -> event.atMicros() > zeroMicros)
        .sorted(Comparator.comparingLong(TraceEvent::atMicros))
        .toList();
  }

  /** Counts the events of this name after zero. */
  public long later(String what) {
    return events.stream()
        .filter(event -> event.what().equals(what) && event.atMicros() > zeroMicros)
        .count();
  }

  /** Counts the calls of this function that had this outcome. */
  public long calls(String function, Operation.Type outcome) {
    return history.calls(function).stream().filter(call -> call.outcome() == outcome).count();
  }

  /** Converts a time on the history's clock to seconds since zero. */
  public double seconds(long nanos) {
    return nanos == Long.MAX_VALUE ? seconds() : (nanos - zeroNanos) / 1e9;
  }

  /** Returns the event's time in seconds since zero. */
  public double seconds(TraceEvent event) {
    return secondsAtMicros(event.atMicros());
  }

  /** Converts a time on the trace's clock to seconds since zero. */
  public double secondsAtMicros(long micros) {
    return (micros - zeroMicros) / 1e6;
  }

  public double seconds() {
    return duration.toNanos() / 1e9;
  }
}
