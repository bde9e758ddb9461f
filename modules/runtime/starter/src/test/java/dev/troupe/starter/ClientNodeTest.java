package dev.troupe.starter;

import static java.time.Duration.ofSeconds;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("sweep")
class ClientNodeTest {

  private static Behavior<Void> idleWorkers() {
    return Behaviors.setup(
        context -> {
          var queue = CoordinationService.get(context.getSystem()).jobQueue("mails", String.class);
          IntStream.range(0, 4).forEach(worker -> queue.process(CompletableFuture::completedStage));
          return Behaviors.empty();
        });
  }

  /** While another member is unreachable, Pekko leaves the restarted voter joining. */
  @SimulationTest(seeds = 3)
  void waitingQueriesAreNotRepeatedInALoopWhileAVoterRejoins(long seed) {
    try (var app = new OperatedApplication(seed, "n1", "n2", "n3")) {
      app.sim.addNode("workers", node -> idleWorkers(), "");
      app.add("other", "");
      app.stop("n2");
      app.sim.runFor(ofSeconds(3));
      long before = app.sim.steps();
      app.sim.always("the usual number of steps", () -> app.sim.steps() - before < 100_000);

      app.sim.node("other").kill();
      app.sim.node("n2").restart();
      app.sim.runFor(ofSeconds(15));
    }
  }
}
