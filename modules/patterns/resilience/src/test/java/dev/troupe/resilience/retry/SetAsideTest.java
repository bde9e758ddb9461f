package dev.troupe.resilience.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class SetAsideTest {

  private final List<String> handled = new ArrayList<>();
  private final List<String> aside = new ArrayList<>();
  private int lives;

  private Behavior<String> printer() {
    return Behaviors.setup(
        context -> {
          lives++;
          return Behaviors.receiveMessage(
              document -> {
                if (document.startsWith("broken")) {
                  throw new IllegalArgumentException(document);
                }
                handled.add(document);
                return Behaviors.same();
              });
        });
  }

  /** The sender gets no reply, so it keeps retrying. */
  @Test
  void poisonMessageIsDiverted() {
    try (var sim =
        Simulation.seeded(1)
            .allowFailure(IllegalArgumentException.class)
            .nodes(1, node -> SetAside.after(2, String.class, Optional::of, aside::add, printer()))
            .start()) {
      for (int i = 0; i < 5; i++) {
        sim.node("n1").tell("broken");
        sim.node("n1").tell("letter " + i);
        sim.runFor(Duration.ofSeconds(2));
      }
      assertThat(handled).hasSize(5);
      assertThat(aside).containsExactly("broken", "broken", "broken");
      assertThat(lives).isEqualTo(3);
    }
  }
}
