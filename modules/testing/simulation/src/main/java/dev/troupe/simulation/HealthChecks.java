package dev.troupe.simulation;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Conditions that may be false during faults, but must become true again afterwards. */
final class HealthChecks {

  /** Such conditions tend to be expensive, so they are not evaluated after every step. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Simulation simulation;
  private final Map<String, BooleanSupplier> conditions = new LinkedHashMap<>();

  HealthChecks(Simulation simulation) {
    this.simulation = simulation;
  }

  void add(String name, BooleanSupplier condition) {
    if (conditions.putIfAbsent(name, condition) != null) {
      throw new IllegalArgumentException("there are two health checks '" + name + "': rename one");
    }
  }

  void awaitHealth(Duration timeout) {
    if (conditions.isEmpty()) {
      throw new IllegalStateException("there is nothing to wait for: add a healthCheck(...) first");
    }
    await(timeout, "full health did not return within %s; still false: %s", this::failing);
  }

  List<String> failing() {
    return conditions.keySet().stream().filter(n -> !conditions.get(n).getAsBoolean()).toList();
  }

  void awaitDiskUse(Duration timeout, ToLongFunction<SimulatedNode> maxBytes) {
    await(
        timeout,
        "disk use did not fall to its limit within %s: %s",
        () ->
            simulation.nodes().stream()
                .filter(node -> node.disk().usedBytes() > maxBytes.applyAsLong(node))
                .map(
                    node ->
                        "%s uses %d bytes, limit %d"
                            .formatted(node, node.disk().usedBytes(), maxBytes.applyAsLong(node)))
                .toList());
  }

  private void await(Duration timeout, String message, Supplier<List<String>> violations) {
    List<String> left = poll(timeout, violations);
    if (!left.isEmpty()) {
      throw simulation.failure(message, timeout, left);
    }
  }

  /** Runs until there are no violations, and returns those that remain at the timeout. */
  List<String> poll(Duration timeout, Supplier<List<String>> violations) {
    Duration deadline = simulation.time().plus(timeout);
    for (var found = violations.get(); !found.isEmpty(); found = violations.get()) {
      Duration left = deadline.minus(simulation.time());
      if (!left.isPositive()) {
        return found;
      }
      simulation.runFor(left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL);
    }
    return List.of();
  }
}
