package dev.troupe.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.simulation.EnvironmentFault;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.Swarm;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** Calls a dependency whose calls throw or hang, with hostile deadlines and callers who cancel. */
@Tag("swarm")
class DependencySwarmTest {

  private static final int PERMITS = 4;

  private static final class Caller {
    CompletableFuture<String> result;
    int attempts;
  }

  private final List<Caller> callers = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  @SimulationTest(
      seeds = 20,
      mustReach = {"CALLBACK_THROWS", "CALLBACK_HANGS", "circuit-open", "circuit-closed"})
  void survivesEverything(long seed) {
    var swarm = Swarm.of(seed);
    String name = swarm.input("name").shortString();
    var world =
        Simulation.seeded(seed)
            .config(
                """
                troupe.resilience.default {
                  bulkhead { max-concurrent-calls = %d, queue-capacity = %d }
                  time-limiter.timeout-duration = 2s
                  circuit-breaker {
                    sliding-window-type = %s, sliding-window-size = 6, minimum-number-of-calls = 4
                    permitted-number-of-calls-in-half-open-state = 2, wait-duration-in-open-state = 1s
                  }
                }
                """
                    .formatted(
                        PERMITS,
                        swarm.pick("queue", 0, 3),
                        swarm.pick("window", "count-based", "time-based")));
    try (var sim = world.nodes(1, node -> Behaviors.empty()).start()) {
      var node = sim.nodes().getFirst();
      var random = swarm.random("callers");
      var input = swarm.input("deadlines");
      boolean hostile = swarm.enabled("hostile-deadlines");
      boolean cancels = swarm.enabled("cancelling");
      var nemesis =
          Nemesis.chaos()
              .with(Fault.CLOCK_JUMP)
              .every(Duration.ofSeconds(4))
              .until(Duration.ofSeconds(20));
      swarm.injectFaults(
          sim,
          nemesis,
          EnumSet.of(EnvironmentFault.CALLBACK_THROWS, EnvironmentFault.CALLBACK_HANGS));
      for (int i = 0; i < 200; i++) {
        call(
            node,
            name,
            hostile ? input.duration() : Duration.ofSeconds(3),
            Duration.ofMillis(random.nextInt(600)));
        sim.runFor(Duration.ofMillis(100));
        if (cancels && random.nextInt(4) == 0) {
          var caller = callers.getLast();
          node.call("cancel", system -> caller.result.cancel(true));
        }
      }
      sim.runUntilFaultsEnd().runFor(Duration.ofMinutes(2));
      assertThat(violations).isEmpty();
      assertThat(callers).allMatch(it -> it.result.isDone() && it.attempts <= 3);
      var permits = new AtomicInteger();
      node.call(
          "permits",
          system ->
              permits.set(Dependency.of(system, node, name).bulkhead().availableConcurrentCalls()));
      sim.runFor(Duration.ofSeconds(1));
      assertThat(permits).as("free permits").hasValue(PERMITS);
      for (int i = 0; i < 60; i++) {
        call(node, name, Duration.ofSeconds(3), Duration.ZERO);
        sim.runFor(Duration.ofSeconds(2));
      }
      assertThat(callers.getLast().result).as("a call after recovery").isCompletedWithValue("ok");
    }
  }

  private void call(SimulatedNode node, String name, Duration deadline, Duration latency) {
    var caller = new Caller();
    callers.add(caller);
    node.call(
        "call",
        system ->
            caller.result =
                Dependency.of(system, node, name)
                    .<String>call(
                        Deadline.in(node.monotonic(), deadline),
                        left -> {
                          caller.attempts++;
                          if (caller.result != null && caller.result.isCancelled()) {
                            violations.add("an attempt started after its caller had cancelled");
                          }
                          return UserCode.of(node)
                              .callAsync(() -> SimulatedHost.after(system, latency, "ok"));
                        })
                    .toCompletableFuture());
  }
}
