package dev.troupe.simulation;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The trace events, log lines and reached situations of one run. */
final class RunLog {

  private final Simulation run;
  private final List<TraceEvent> events = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final Map<String, Long> reached = new TreeMap<>();

  RunLog(Simulation run) {
    this.run = run;
  }

  void event(SimulatedNode node, String what, Object... details) {
    reached(what);
    TraceEvent event =
        TraceEvent.of(node.clocks().wallNanos() / 1_000, node.id().name(), what, details);
    run.loop().note("event", what, Arrays.toString(details));
    events.add(event);
    run.settings().onEvent.accept(event);
  }

  List<TraceEvent> events() {
    return List.copyOf(events);
  }

  String line(NodeId node, String level, String text) {
    double seconds = run.time().toMillis() / 1e3;
    lines.add(String.format(Locale.ROOT, "%7.3f %s %-5s %s", seconds, node, level, text));
    return lines.getLast();
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  void exited(SimulatedNode node, String reason) {
    run.fault("ended", reason);
    if (run.context().recorder() != null) {
      run.context().recorder().exited(node.id().name(), reason);
    }
  }

  void reached(String name) {
    reached.merge(name, 1L, Long::sum);
    run.context().attempt().reached().add(name);
  }

  long timesReached(String name) {
    return reached.getOrDefault(name, 0L);
  }

  /** Fails the run unless it has reached this situation. */
  void require(String name) {
    if (timesReached(name) == 0) {
      throw SimulationFailure.of(
          run, "'%s' was not reached; reached were %s".formatted(name, reached), null);
    }
  }
}
