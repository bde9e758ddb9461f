package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeContext;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nondeterministic code fails the run, and the message names its class and line. */
@Timeout(60)
class NondeterminismTest {

  @Test
  void futureOnTheCommonPoolFailsTheRun() {
    leak(NondeterministicBehaviors::startsAFutureOnTheCommonPool)
        .hasMessageContaining("CompletableFuture.supplyAsync")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Test
  void systemClockCallFailsTheRun() {
    leak(NondeterministicBehaviors::readsTheMachinesClock)
        .hasMessageContaining("java.lang.System.nanoTime")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Test
  void systemRandomnessFailsTheRun() {
    leak(NondeterministicBehaviors::drawsFromTheMachinesChance)
        .hasMessageContaining("ThreadLocalRandom.current")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Tag("slow")
  @Test
  void endlessStepFailsTheRun() {
    leak(NondeterministicBehaviors::neverEnds)
        .hasMessageContaining("a step blocks")
        .hasMessageContaining("NondeterministicBehaviors.lambda$neverEnds");
  }

  @Tag("slow")
  @Test
  void blockingStepFailsTheRun() {
    leak(NondeterministicBehaviors::blocks)
        .hasMessageContaining("a step blocks")
        .hasMessageContaining("NondeterministicBehaviors.lambda$blocks")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Test
  void waitingForAFutureFailsTheRun() {
    leak(NondeterministicBehaviors::joinsAFuture)
        .hasMessageContaining("waits for a future")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Test
  void startingAThreadFailsTheRun() {
    leak(NondeterministicBehaviors::sendsFromAThread)
        .hasMessageContaining("new java.lang.Thread")
        .hasMessageContaining("(NondeterministicBehaviors.java:");
  }

  @Test
  void messageFromAnotherThreadFailsTheRun() {
    try (Simulation sim =
        Simulation.seeded(1)
            .nodes(1, NondeterministicBehaviors::sendsFromAThread)
            .virtualise("dev.troupe.simulation.NondeterministicBehaviors")
            .start()) {
      assertThatThrownBy(() -> sim.runFor(Duration.ofSeconds(1)))
          .hasMessageContaining("java.lang.String came from thread 'Thread-")
          .hasMessageContaining("(NondeterministicBehaviors.java:");
    }
  }

  @Test
  void unserializableMessageFailsTheRun() {
    leak(NondeterministicBehaviors::sendsWhatCannotBeSerialized)
        .hasMessageContaining("NondeterministicBehaviors$Secret")
        .hasMessageContaining("cannot be serialized")
        .hasMessageContaining("dev.troupe.core.Wire");
  }

  @Test
  void virtualisedPackageGetsSimulatedTime() {
    assertThatCode(
            () -> {
              try (Simulation sim =
                  Simulation.seeded(1)
                      .nodes(1, NondeterministicBehaviors::readsTheMachinesClock)
                      .virtualise("dev.troupe")
                      .start()) {
                sim.node("n1").tell("go");
                sim.runFor(Duration.ofSeconds(1));
              }
            })
        .doesNotThrowAnyException();
  }

  private static AbstractThrowableAssert<?, ?> leak(Function<NodeContext, Behavior<?>> guardian) {
    return assertThatThrownBy(
            () -> {
              try (Simulation sim =
                  Simulation.seeded(7)
                      .nodes(2, guardian)
                      .blockedAfter(Duration.ofSeconds(1))
                      .start()) {
                sim.runFor(Duration.ofSeconds(1));
                sim.node("n1").tell("go");
                sim.runFor(Duration.ofSeconds(1));
              }
            })
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("seed 7");
  }
}
