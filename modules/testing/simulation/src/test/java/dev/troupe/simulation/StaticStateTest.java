package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.kernel.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The static state of virtualised code carries nothing from one run to the next. */
class StaticStateTest {

  private static final Random EARLY = new Random();
  private static final SplittableRandom SEEDED = new SplittableRandom(7);
  private static final ThreadLocal<Random> LAZY = ThreadLocal.withInitial(() -> new Random());
  private static final AtomicLong IDS = new AtomicLong(100);
  private static final AtomicInteger CALLS = new AtomicInteger();

  private static final class InitializedInAStep {
    static final UUID ID = UUID.randomUUID();
    static final long STARTED = System.currentTimeMillis();
  }

  /** Returns the value, and a random number that shows whether the node's generator was used. */
  private static List<Object> run(long seed, Supplier<Object> code) {
    List<Object> values = new ArrayList<>();
    var world = Simulation.seeded(seed).nodes(1, node -> Behaviors.empty());
    try (var sim = world.virtualise(StaticStateTest.class.getPackageName()).start()) {
      sim.runFor(Duration.ofSeconds(seed));
      sim.node("n1").call("read", it -> values.addAll(List.of(code.get(), Math.random())));
      sim.runFor(Duration.ofSeconds(1));
    }
    return values;
  }

  @Test
  void staticInitializerUsesNeitherTheClockNorTheGeneratorOfTheRun() {
    assertThat(run(1, () -> InitializedInAStep.ID)).isEqualTo(run(1, () -> InitializedInAStep.ID));
    assertThat(InitializedInAStep.STARTED).isEqualTo(Loop.EPOCH_MILLIS);
  }

  @Test
  void staticGeneratorsDependOnlyOnTheSeed() {
    List<Supplier<Object>> generators =
        List.of(() -> EARLY.nextLong(), () -> SEEDED.nextLong(), () -> LAZY.get().nextGaussian());
    for (Supplier<Object> generator : generators) {
      List<Object> first = run(1, generator);
      assertThat(run(2, generator)).doesNotContainAnyElementsOf(first);
      assertThat(run(1, generator)).isEqualTo(first);
    }
  }

  @Test
  void generatorThatIsGivenASeedKeepsItsSequence() {
    Supplier<Object> reseeded =
        () -> {
          var random = new Random();
          random.setSeed(7);
          return random.nextLong();
        };
    assertThat(run(1, reseeded)).startsWith(new Random(7).nextLong());
    assertThat(run(1, () -> new Random(7).nextLong())).startsWith(new Random(7).nextLong());
  }

  @Test
  void staticCounterStartsAgainInEachRun() {
    for (int seed = 1; seed <= 2; seed++) {
      assertThat(run(seed, () -> IDS.incrementAndGet() + " " + IDS.incrementAndGet()))
          .startsWith("101 102");
    }
  }

  @Test
  void staticCounterThatTheTestUsesKeepsItsValue() {
    run(1, () -> CALLS.incrementAndGet());
    Runnable set = () -> CALLS.set(5); // a method that began before the agent is not rewritten
    set.run();
    assertThat(run(1, () -> CALLS.incrementAndGet())).startsWith(6);
  }
}
