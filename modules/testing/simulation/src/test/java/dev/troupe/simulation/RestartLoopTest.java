package dev.troupe.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.disk.DiskSettings;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that keeps exiting neither passes a test nor stops its time. */
class RestartLoopTest {

  /** Returns a node that exits after its lifetime, and is then restarted at once. */
  private static SimulationBuilder livingFor(Duration lifetime) {
    return Simulation.seeded(1)
        .check(Check.RESTART_LOOP)
        .nodes(
            1,
            node ->
                Behaviors.<String>withTimers(
                    timers -> {
                      timers.startSingleTimer("exit", lifetime);
                      return Behaviors.receiveMessage(exit -> Behaviors.stopped());
                    }))
        .onExit((node, reason) -> node.restart());
  }

  private static long exits(SimulationBuilder world, Consumer<Simulation> test) {
    try (var sim = world.start()) {
      test.accept(sim);
      return sim.timesReached("ended");
    }
  }

  @Test
  void fifthEarlyExitInARowFailsTheRun() {
    for (Duration lifetime : new Duration[] {Duration.ZERO, ofSeconds(9)}) {
      assertThatThrownBy(() -> exits(livingFor(lifetime), sim -> sim.runFor(ofMinutes(1))))
          .isInstanceOf(SimulationFailure.class)
          .hasMessageContainingAll(
              "n1 is in a restart loop", "5 times", "its guardian stopped", "RESTART_LOOP");
    }
  }

  @Test
  void exitsAfterALongerLifeAreNoLoop() {
    assertThat(exits(livingFor(ofSeconds(11)), sim -> sim.runFor(ofMinutes(2)))).isEqualTo(10);
  }

  @Test
  void requestedExitsAreNoLoop() {
    Consumer<Simulation> stopsEverySecond =
        sim -> {
          for (int i = 0; i < 10; i++) {
            sim.node("n1").stop();
            sim.runFor(ofSeconds(1));
          }
        };
    assertThat(exits(livingFor(ofMinutes(1)), stopsEverySecond)).isEqualTo(10);
  }

  @Test
  void exitsCountOnlyOnceTheDiskIsUsableAgain() {
    try (var sim = livingFor(ofSeconds(1)).start()) {
      sim.node("n1").disk().full(true);
      sim.runFor(ofSeconds(10)).node("n1").disk().full(false);
      assertThatThrownBy(() -> sim.runFor(ofSeconds(10))).hasMessageContaining("restart loop");
    }
  }

  @Test
  void exitsOnADiskThatIsTooSmallAreNoLoop() {
    var world = livingFor(ofSeconds(1)).disks(DiskSettings.SOLID_STATE.withCapacity(1000));
    assertThat(exits(world, sim -> sim.runFor(ofSeconds(10)))).isGreaterThan(5);
  }

  @Tag("slow")
  @Test
  void allowedLoopIsSlowedDownSoThatTimeAdvances() {
    var world = livingFor(Duration.ZERO).withoutCheck(Check.RESTART_LOOP);
    assertThat(exits(world, sim -> sim.runFor(ofSeconds(10)))).isBetween(105L, 115L);
  }
}
