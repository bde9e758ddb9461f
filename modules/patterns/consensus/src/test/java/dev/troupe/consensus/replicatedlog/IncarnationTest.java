package dev.troupe.consensus.replicatedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class IncarnationTest {

  private int number;

  @Test
  void memberOfADeletedGroupCannotPassItsLogToTheNextOne() {
    var world =
        Simulation.seeded(1)
            .nodes(
                3,
                node ->
                    Replicator.create(
                        node,
                        "test",
                        Words::new,
                        Settings.small(""),
                        Replicator.Plugins.OF_THE_SYSTEM,
                        CompletableFuture.completedFuture(new Incarnation("test", number)),
                        Optional.empty()));
    try (var sim = world.start()) {
      var group = new GroupProbe(sim);
      sim.runFor(Duration.ofSeconds(2));
      number = 1;
      sim.node("n1").crash();
      sim.node("n1").restart();
      sim.runFor(Duration.ofSeconds(3));
      assertThat(group.leader()).isPresent();
      assertThat(group.status("n1").orElseThrow().last()).isZero();
    }
  }
}
