package dev.troupe.coordination.extension;

import static dev.troupe.coordination.extension.Nodes.await;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.ratelimit.Limit;
import dev.troupe.simulation.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ReturnedShareTest {
  private static Object takePermits(Simulation sim) {
    return await(
        sim,
        "n4",
        it -> {
          var limiter = it.rateLimiter("bank", 100);
          return CompletableFuture.completedStage(
              IntStream.range(0, 50).filter(any -> limiter.tryAcquire()).count());
        });
  }

  private static boolean hasShare(Simulation sim) {
    return !((Limit.View) await(sim, "n1", it -> it.ask(new Limit.Look("bank"))))
        .shares()
        .isEmpty();
  }

  @Test
  void idleNodeKeepsOnePermitEvenIfTheReplyToItsLastClaimIsLate() {
    try (var sim = Nodes.of(1, 4).start()) {
      var voters = sim.nodes().subList(0, 3);
      var idle = sim.node("n4").id();
      takePermits(sim.runFor(ofSeconds(5)));
      assertThat(hasShare(sim.runFor(ofSeconds(5)))).isTrue();

      for (int round = 0; round < 100 && hasShare(sim); round++) {
        voters.forEach(it -> sim.network().release(it.id(), idle));
        sim.runFor(ofMillis(10));
        voters.forEach(it -> sim.network().hold(it.id(), idle));
        sim.runFor(ofMillis(300));
      }

      assertThat(takePermits(sim)).isEqualTo(1L);
    }
  }
}
