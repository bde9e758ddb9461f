package dev.troupe.scenarios.stage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.harness.simulated.SimulatedWorld;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Json;
import dev.troupe.management.api.Response;
import dev.troupe.simulation.network.Latency;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Calls a simulated node's endpoints as its HTTP server would. Requests and responses have latency.
 * A request to a node that is down is not sent; if the node crashes meanwhile, the request times
 * out.
 */
final class SimulatedApi implements NodeApi {

  private static final Latency LATENCY =
      Latency.exponential(Duration.ofNanos(200_000), Duration.ofNanos(500_000));

  /** The endpoints of one incarnation of a node. */
  private record Served(ActorSystem<?> system, Endpoints endpoints) {}

  private final SimulatedWorld world;
  private final BiFunction<ActorSystem<?>, NodeContext, Endpoints> endpoints;
  private final Map<String, Served> served = new TreeMap<>();
  private final RandomGenerator random;

  /** The nodes whose guardian has stopped, and with it their API. */
  private final Set<String> exited = new TreeSet<>();

  /**
   * @param endpoints creates those of one incarnation of a node
   * @param random chooses the latency of requests and responses
   */
  SimulatedApi(
      SimulatedWorld world,
      BiFunction<ActorSystem<?>, NodeContext, Endpoints> endpoints,
      RandomGenerator random) {
    this.world = world;
    this.endpoints = endpoints;
    this.random = random;
    world.onTrace(
        event -> {
          switch (event.what()) {
            case "node-exited" -> exited.add(event.node());
            case "restarted" -> exited.remove(event.node());
            default -> {}
          }
        });
  }

  @Override
  public void ask(String node, Question question, Consumer<Reply> then) {
    // A request completes once; later responses are ignored.
    var answered = new AtomicBoolean();
    Consumer<Reply> once =
        reply -> {
          if (!answered.getAndSet(true)) {
            then.accept(reply);
          }
        };
    Duration back = latency();
    world.after(latency(), () -> arrive(node, question, back, once));
    world.after(
        question.timeout(),
        () ->
            once.accept(
                new Reply.Lost("no answer within " + question.timeout().toSeconds() + " s")));
  }

  private void arrive(String node, Question question, Duration back, Consumer<Reply> once) {
    var host = world.node(node);
    byte[] body =
        question.body().map(JsonNode::toString).orElse("").getBytes(StandardCharsets.UTF_8);
    Consumer<ActorSystem<?>> serve =
        system ->
            endpoints(node, system, host)
                .ask(question.method(), question.path(), body)
                .thenAccept(answer -> world.after(back, () -> once.accept(answered(answer))));
    if (exited.contains(node) || !host.call(question.what(), serve)) {
      once.accept(new Reply.NotSent(node + " is down"));
    }
  }

  private Endpoints endpoints(String node, ActorSystem<?> system, NodeContext host) {
    var now = served.get(node);
    if (now == null || now.system() != system) {
      now = new Served(system, endpoints.apply(system, host));
      served.put(node, now);
    }
    return now.endpoints();
  }

  private static Reply answered(Response answer) {
    return new Reply.Answered(answer.status(), Json.tree(answer));
  }

  private Duration latency() {
    return Duration.ofNanos(LATENCY.nanos(random));
  }
}
