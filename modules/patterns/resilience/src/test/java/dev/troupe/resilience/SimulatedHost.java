package dev.troupe.resilience;

import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;

/** One simulated node, on which calls take virtual time. */
public final class SimulatedHost implements AutoCloseable {

  private final Simulation simulation;

  public SimulatedHost(String config) {
    simulation = Simulation.seeded(1).config(config).nodes(1, node -> Behaviors.empty()).start();
  }

  /** Evaluates the function on the node. */
  public <T> T there(Function<ActorSystem<?>, T> made) {
    var box = new CompletableFuture<T>();
    node().call("test", system -> box.complete(made.apply(system)));
    simulation.runUntil(Duration.ofSeconds(1), box::isDone);
    return box.getNow(null);
  }

  public SimulatedNode node() {
    return simulation.nodes().getFirst();
  }

  public NodeContext context() {
    return node();
  }

  public void pass(Duration time) {
    simulation.runFor(time);
  }

  public Deadline deadline(Duration time) {
    return Deadline.in(node().monotonic(), time);
  }

  /** Returns a result that arrives after this delay. */
  public static <T> CompletionStage<T> after(ActorSystem<?> system, Duration time, T answer) {
    return Patterns.after(time, system, () -> CompletableFuture.completedFuture(answer));
  }

  /** Returns how often this event was traced. */
  public long traced(String event) {
    return simulation.events().stream().filter(it -> it.what().equals(event)).count();
  }

  @Override
  public void close() {
    simulation.close();
  }
}
