package dev.troupe.coordination.extension;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class BurstAfterIdleTest {
  private static final int NODES = 4;
  private static final int CALLS_PER_NODE = 8;

  /** Calls the limiter on all nodes at once, and returns the answers of the next three seconds. */
  private static List<Boolean> burst(Simulation sim) {
    var answers = new ArrayList<Boolean>();
    for (var node : sim.nodes()) {
      node.call(
          "burst",
          system -> {
            var limiter = CoordinationService.get(system).rateLimiter("bank", 200);
            for (int call = 0; call < CALLS_PER_NODE; call++) {
              limiter.acquire().thenAccept(answers::add);
            }
          });
    }
    sim.runFor(ofSeconds(3));
    return answers;
  }

  /** The pauses end before, while and after the nodes return their shares. */
  @SimulationTest(seeds = 2)
  void burstFarBelowTheLimitIsAdmittedAfterAnyPause(long seed) {
    try (var sim = Nodes.of(seed, NODES).start()) {
      burst(sim.runFor(ofSeconds(10)));
      for (int pause = 7_000; pause <= 12_000; pause += 200) {
        assertThat(burst(sim.runFor(ofMillis(pause))))
            .as("after a pause of %d ms", pause)
            .hasSize(NODES * CALLS_PER_NODE)
            .containsOnly(true);
      }
    }
  }
}
