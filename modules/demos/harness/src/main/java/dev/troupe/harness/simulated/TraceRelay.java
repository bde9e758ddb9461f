package dev.troupe.harness.simulated;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.TrafficLog;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** Delivers the trace events of a simulation to a world's listeners, and records its traffic. */
final class TraceRelay {

  private final List<Consumer<TraceEvent>> listeners = new ArrayList<>();
  private final Queue<TraceEvent> undelivered = new ArrayDeque<>();
  private Optional<TrafficLog> traffic = Optional.empty();
  private Simulation simulation; // null while the nodes start

  static long micros(Simulation simulation) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, simulation.instant());
  }

  /** Starts delivering, first the events that the nodes reported while they started. */
  void attach(Simulation started) {
    simulation = started;
    traffic.ifPresent(this::observe);
    undelivered.forEach(event -> scheduleDelivery());
  }

  void subscribe(Consumer<TraceEvent> listener) {
    listeners.add(listener);
  }

  void report(String node, String what, Object... details) {
    enqueue(TraceEvent.of(micros(simulation), node, what, details));
  }

  /** Replaces the event's timestamp, because a script may have skewed the node's clock. */
  void reportFromNode(TraceEvent event) {
    if (simulation == null) {
      undelivered.add(event);
    } else {
      enqueue(new TraceEvent(micros(simulation), event.node(), event.what(), event.details()));
    }
  }

  void enqueue(TraceEvent event) {
    undelivered.add(event);
    scheduleDelivery();
  }

  /**
   * Delivers an event in a separate step, because a listener may crash the reporting node. The
   * queue keeps simultaneous events in order, whatever the order of those steps.
   */
  private void scheduleDelivery() {
    simulation.after(
        Duration.ZERO,
        () -> {
          TraceEvent event = undelivered.remove();
          listeners.forEach(listener -> listener.accept(event));
        });
  }

  /** Must be called before {@link #attach}. */
  void recordTraffic() {
    traffic = Optional.of(new TrafficLog());
  }

  Traffic traffic() {
    return traffic.map(TrafficLog::traffic).orElseGet(Traffic::none);
  }

  private void observe(TrafficLog log) {
    simulation
        .network()
        .observe(
            (from, to, what) -> {
              var sent = log.sent(from.name(), to.name(), simpleName(what), micros(simulation));
              return () -> sent.accept(micros(simulation));
            });
  }

  private static String simpleName(String type) {
    return type.substring(1 + Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')));
  }
}
