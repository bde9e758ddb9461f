package dev.troupe.coordination.extension;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Simulated nodes whose voters have no code of their own: the configuration starts the service. */
final class Nodes {

  static final String SETTINGS =
      """
      troupe.voters = [n1, n2, n3]
      troupe.coordination.lease-ttl = 3s
      pekko.actor.typed.extensions = ["dev.troupe.coordination.extension.CoordinationService$Id"]
      """;

  private Nodes() {}

  static SimulationBuilder of(long seed, int count) {
    return Simulation.seeded(seed).config(SETTINGS).nodes(count, node -> Behaviors.empty());
  }

  /** Starts a call. The future completes with its value or its exception. */
  static CompletableFuture<Object> call(
      Simulation sim, String node, Function<CoordinationService, CompletionStage<?>> call) {
    var outcome = new CompletableFuture<Object>();
    sim.node(node)
        .call(
            "request",
            system ->
                call.apply(CoordinationService.get(system))
                    .handle((value, e) -> outcome.complete(e == null ? value : e)));
    return outcome;
  }

  static Object await(
      Simulation sim, String node, Function<CoordinationService, CompletionStage<?>> call) {
    var outcome = call(sim, node, call);
    sim.eventually(Duration.ofSeconds(20), "the call completes", outcome::isDone);
    return outcome.join();
  }

  static void assertFails(Object outcome, Class<? extends Throwable> type, String message) {
    assertThat(outcome).isInstanceOf(type);
    assertThat((Throwable) outcome).hasMessageContaining(message);
  }
}
