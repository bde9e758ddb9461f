package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.actor.Actors;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The heap that a run needs does not grow with its crashes. */
class MemoryTest {

  @Test
  void crashedNodeReleasesItsPendingTimers() {
    var messages = new ArrayList<WeakReference<Object>>();
    try (var sim =
        Simulation.seeded(1)
            .nodes(
                1,
                node ->
                    Actors.withTimers(
                        (context, timers) -> {
                          var message = new AtomicBoolean();
                          messages.add(new WeakReference<>(message));
                          timers.startSingleTimer("timer", message, Duration.ofDays(30));
                          // The trace keeps its last steps, and with them their incarnations.
                          timers.startTimerWithFixedDelay("tick", Duration.ofMillis(1));
                          return Behaviors.ignore();
                        }))
            .start()) {
      for (int i = 0; i < 5; i++) {
        sim.runFor(Duration.ofSeconds(1)).node("n1").crash();
        sim.node("n1").restart();
      }
      sim.runFor(Duration.ofSeconds(10));

      System.gc();

      assertThat(messages).hasSize(6).filteredOn(it -> !it.refersTo(null)).hasSize(1);
    }
  }
}
