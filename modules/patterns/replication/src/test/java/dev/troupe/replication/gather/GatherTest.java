package dev.troupe.replication.gather;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.replication.gather.Gather.Gathered;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class GatherTest {

  private static Gathered<String, Integer> gathered(Map<String, Call<Integer>> parts) {
    var known = new AtomicReference<Gathered<String, Integer>>();
    try (var sim = Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start()) {
      sim.node("n1")
          .call(
              "gather",
              system ->
                  Gather.all(system, Deadline.in(system, Duration.ofSeconds(1)), parts)
                      .thenAccept(known::set));
      sim.runFor(Duration.ofMillis(990));
    }
    return known.get();
  }

  @Test
  void partialResultNamesMissingParts() {
    var parts = new LinkedHashMap<String, Call<Integer>>();
    parts.put("a", left -> CompletableFuture.completedFuture(1));
    parts.put("slow", left -> new CompletableFuture<>());
    parts.put("b", left -> CompletableFuture.completedFuture(2));
    parts.put("down", left -> CompletableFuture.failedFuture(new IllegalStateException("down")));
    Gathered<String, Integer> some = gathered(parts);
    assertThat(some.answers()).isEqualTo(Map.of("a", 1, "b", 2));
    assertThat(some.missing()).containsOnlyKeys("slow", "down");
    assertThat(some.missing().get("down")).hasMessage("down");
    assertThat(some.isWhole()).isFalse();
  }

  @Test
  void completeResultDoesNotWaitForTheDeadline() {
    Gathered<String, Integer> all =
        gathered(Map.of("a", left -> CompletableFuture.completedFuture(1)));
    assertThat(all.isWhole()).isTrue();
    assertThat(gathered(Map.of()).isWhole()).isTrue();
  }
}
