package dev.troupe.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lock.Exclusive.Held;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** One holder works at a time, and another takes over when it fails. */
@Tag("slow")
@Tag("sweep")
class ExclusiveTest {

  /** The latest acquisition of each node. */
  private final Map<String, Held> working = new TreeMap<>();

  private final List<Long> tokens = new ArrayList<>();

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var coordination = Coordination.start(context, node);
          context.spawn(
              Exclusive.create(coordination, "nightly", node.id().name(), it -> work(node, it)),
              "nightly");
          return Behaviors.empty();
        });
  }

  private Behavior<Void> work(NodeContext node, Held held) {
    return Behaviors.setup(
        context -> {
          working.put(node.id().name(), held);
          tokens.add(held.token());
          return Behaviors.empty();
        });
  }

  private long valid() {
    return working.values().stream().filter(held -> held.lease().isValid()).count();
  }

  @SimulationTest(
      seeds = 12,
      mustReach = {"crash", "handed-over"})
  void atMostOneHolderWorksAndAnotherTakesOver(long seed) {
    working.clear();
    tokens.clear();
    try (var sim =
        Simulation.seeded(seed)
            .config(
                "troupe.replicated-log.voters = [n1, n2, n3], troupe.coordination.lease-ttl = 3s")
            .nodes(4, this::node)
            .start()) {
      sim.always("one works at a time", () -> valid() <= 1);
      sim.eventually(Duration.ofSeconds(20), "one works", () -> valid() == 1);
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PAUSE, Fault.PARTITION, Fault.SLOW_CPU, Fault.CLOCK_JUMP)
              .every(Duration.ofSeconds(3))
              .lasting(Duration.ofSeconds(4))
              .until(Duration.ofSeconds(40)));
      sim.runFor(Duration.ofSeconds(45));
      sim.eventually(Duration.ofSeconds(20), "one works again", () -> valid() == 1);
      if (tokens.size() > 1) {
        sim.reached("handed-over");
      }
    }
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }
}
