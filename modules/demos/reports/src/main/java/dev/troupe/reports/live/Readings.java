package dev.troupe.reports.live;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.World;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects what the dashboard draws, while the world's loop runs. Sagas come from the trace,
 * because their endpoint needs every shard and so stalls during a failover.
 */
final class Readings {

  private static final Set<String> TRACED =
      Set.of(
          "call-ended",
          "heartbeat-received",
          "crashed",
          "node-exited",
          "node-restarted",
          "saga-started",
          "saga-ended",
          "saga-parked",
          "step-decided",
          "step-done",
          "step-refused",
          "step-unknown",
          "compensation-decided",
          "compensation-done",
          "compensation-failed");

  /** Phi rises from 0 to its threshold in about half a second. */
  private static final Duration PHI_INTERVAL = Duration.ofMillis(400);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final World world;
  private final NodeQueries queries;
  private final Consumer<TraceEvent> sink;

  /**
   * The status that each node last traced for each member; {@code /gossip} omits failed members.
   */
  private final Map<String, Map<String, String>> statuses = new HashMap<>();

  /** The sink receives trace events, and each polled response as an event named after its path. */
  Readings(World world, NodeQueries queries, Consumer<TraceEvent> sink) {
    this.world = world;
    this.queries = queries;
    this.sink = sink;
  }

  void start(Map<String, URI> addresses) {
    world.onTrace(this::take);
    addresses.forEach(
        (node, address) -> {
          poll(node, address, "/peers", PHI_INTERVAL);
          poll(node, address, "/gossip", INTERVAL);
          poll(node, address, "/hints", INTERVAL);
          poll(node, address, "/workload/actors", INTERVAL);
        });
  }

  private void take(TraceEvent event) {
    if (TRACED.contains(event.what())) {
      sink.accept(event);
    } else if (event.what().equals("member-changed")) {
      statusesAt(event.node()).put(event.text("member"), event.text("status"));
    } else if (event.what().equals("node-started")) {
      statuses.remove(event.node());
    }
  }

  private Map<String, String> statusesAt(String node) {
    return statuses.computeIfAbsent(node, first -> new HashMap<>());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a failed query completes normally, with a problem
  private void poll(String node, URI address, String path, Duration interval) {
    queries
        .get(address, path)
        .thenAcceptAsync(
            body -> {
              if (!body.has("problem")) {
                var traced = Map.copyOf(statusesAt(node));
                sink.accept(
                    TraceEvent.of(
                        world.traceMicros(), node, path, "body", body, "statuses", traced));
              }
              world.after(interval, () -> poll(node, address, path, interval));
            },
            world::post);
  }
}
