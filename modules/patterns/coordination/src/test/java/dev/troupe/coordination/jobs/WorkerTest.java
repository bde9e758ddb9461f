package dev.troupe.coordination.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures of application code do not stop the actors that run it. */
class WorkerTest {

  private final Map<String, Coordination> nodes = new TreeMap<>();
  private final List<String> done = new ArrayList<>();
  private int begun;

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var coordination = Coordination.start(context, node);
          nodes.put(node.id().name(), coordination);
          context.spawn(
              Worker.create(
                  coordination,
                  "numbers",
                  job -> {
                    Integer.parseInt(job.payload()); // throws before it returns a stage
                    done.add(job.payload());
                    return CompletableFuture.completedFuture(null);
                  }),
              "worker");
          context.spawn(
              Exclusive.create(
                  coordination,
                  "lock",
                  node.id().name(),
                  held ->
                      Behaviors.setup(
                          work -> {
                            if (++begun < 3) {
                              throw new IllegalStateException("on purpose");
                            }
                            return Behaviors.empty();
                          })),
              "exclusive");
          return Behaviors.empty();
        });
  }

  private void enqueue(String payload) {
    nodes.get("n1").ask(new Job.Enqueue("numbers", payload, 5, 0, 3));
  }

  @Tag("slow")
  @Test
  void failedWorkIsRetriedAndIdleWorkersDoNotSpin() {
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.replicated-log.voters = [n1, n2, n3]")
            .allowFailure(IllegalStateException.class)
            .nodes(3, this::node)
            .start()) {
      sim.runFor(Duration.ofSeconds(10));
      enqueue("one");
      sim.runFor(Duration.ofSeconds(10));
      enqueue("1");
      sim.runFor(Duration.ofSeconds(10));
      assertThat(done).containsExactly("1");
      assertThat(begun).isEqualTo(3);
      long steps = sim.steps();
      sim.runFor(Duration.ofSeconds(10));
      assertThat(sim.steps() - steps).as("steps of ten idle seconds").isLessThan(10_000);
    }
  }
}
