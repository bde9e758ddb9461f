package dev.troupe.simulation.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit test that runs with many seeds, until the first one fails. The method takes the seed:
 *
 * <pre>{@code
 * @SimulationTest(seeds = 150, mustReach = "second-leader")
 * void noWriteIsLost(long seed) {
 *   try (var sim = Simulation.seeded(seed).nodes(5, Counter::create).start()) { ... }
 * }
 * }</pre>
 *
 * <p>A failure is {@linkplain dev.troupe.simulation.Sweep#explainedIn shrunk and explained}, with a
 * timeline in {@code target/simulation} and the command that replays it. JUnit sees a single test,
 * which keeps reports short. Each seed gets a new instance of the test class, so that no state
 * passes between seeds. The class therefore needs a constructor without parameters, and must not
 * have {@code @BeforeEach} or {@code @AfterEach} methods.
 *
 * <p><b>Explanations.</b> An assertion after the run, or a timeout of {@code eventually}, does not
 * show which step did the damage. The causal chain then follows the ids that the assertion's
 * message names, or else the writes that were repeated, lost or never acknowledged. At most 20
 * actions are printed. Plain method calls and the internal messages of libraries are not shown. In
 * the replay command, {@code troupe.faults} names the faults of the shrunk run, and {@code
 * troupe.schedule} its timing.
 *
 * <p>Shrinking takes at most 100 runs ({@code -Dtroupe.shrink-runs}), and a long run counts once
 * per 100,000 steps. A sweep explains only the first failure of each kind, and three kinds at most.
 * {@code -Dtroupe.explain=off} turns it off. Faults that the test injects by hand, and the
 * workload, are not shrunk.
 *
 * @see dev.troupe.simulation.Sweep
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Test
@ExtendWith(SimulationExtension.class)
public @interface SimulationTest {

  /**
   * The number of seeds, starting at 1. System properties override it:
   *
   * <ul>
   *   <li>{@code -Dtroupe.seeds=1000} runs that many, continues after failures, and summarizes
   *       them.
   *   <li>{@code -Dtroupe.time-budget=10m} does the same for that long; see {@link
   *       dev.troupe.simulation.Sweep#forAtMost}.
   *   <li>{@code -Dtroupe.threads=all} runs seeds on all cores.
   *   <li>{@code -Dtroupe.first-seed=5000} starts at another seed.
   *   <li>{@code -Dtroupe.max-seeds=3} runs no more than that, for a quick check. Where this leaves
   *       seeds out, {@link #mustReach} is not enforced.
   * </ul>
   */
  int seeds() default 100;

  /** Regression seeds, which run first. */
  long[] also() default {};

  /** Situations that at least one seed must reach; otherwise the test fails. */
  String[] mustReach() default {};
}
