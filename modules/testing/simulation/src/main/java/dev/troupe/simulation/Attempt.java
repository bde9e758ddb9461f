package dev.troupe.simulation;

import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.sweep.SeedHistory;
import dev.troupe.simulation.sweep.SweepProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * One execution of a test with one seed. The simulations that the test starts on this thread follow
 * its plan, and report to it.
 */
final class Attempt {

  private static final ThreadLocal<Attempt> RUNNING = new ThreadLocal<>();

  /** Ends an attempt that has used up its steps. It is an error so that no test catches it. */
  private static final class OutOfSteps extends Error {
    private static final long serialVersionUID = 1;
  }

  private final long seed;
  private final LongFunction<String> replay;
  private final Optional<Plan> plan;
  private final SeedHistory history = new SeedHistory();
  private final List<Swarm> swarms = new ArrayList<>();
  private long maxSteps = Long.MAX_VALUE;
  private long steps;
  private boolean isRecorded;
  private long breakAt;
  private boolean hasSimulated;
  private Simulation recorded;
  private Throwable failure;

  /**
   * @param plan empty for the seed's original run, with all its faults
   */
  Attempt(long seed, LongFunction<String> replay, Optional<Plan> plan) {
    this.seed = seed;
    this.replay = replay;
    this.plan = plan;
  }

  /** Returns the attempt on this thread. Outside a sweep, each caller gets one of its own. */
  static Attempt current(long seed) {
    Attempt running = RUNNING.get();
    return running != null ? running : new Attempt(seed, Sweep::replayInCode, Optional.empty());
  }

  /** Returns a new attempt of the same seed. */
  Attempt again(Optional<Plan> with) {
    return new Attempt(seed, replay, with);
  }

  Attempt limitedTo(long stepLimit) {
    maxSteps = stepLimit;
    return this;
  }

  Attempt recording() {
    isRecorded = true;
    return this;
  }

  /** Sets the step before which a debugger stops; 0 for none. */
  Attempt breakingAt(long step) {
    breakAt = step;
    return this;
  }

  /** Runs the test, and keeps what it throws as the {@link #failure}. */
  Attempt run(LongConsumer test) {
    Attempt outer = RUNNING.get();
    RUNNING.set(this);
    try {
      test.accept(seed);
    } catch (SimulationFailure failed) {
      failure = failed;
    } catch (Throwable thrown) { // Scala and test frameworks throw undeclared checked exceptions
      failure =
          SimulationFailure.isAssertion(thrown)
              ? SimulationFailure.ofAssertion(seed, thrown, replay(seed))
              : new IllegalStateException(
                  "seed %d: %s%n%s".formatted(seed, thrown, replay(seed)), thrown);
    } finally {
      RUNNING.set(outer);
    }
    return this;
  }

  /** Returns a {@link SimulationFailure}, or an {@link IllegalStateException} for a broken test. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns the replay instructions, and the choices of the swarms. */
  String replay(long ofSeed) {
    String flag = SweepProperties.flags(ofSeed, Optional.empty());
    var text =
        new StringBuilder(
            replay.apply(ofSeed).replace(flag, flag + SweepProperties.inheritedFlags()));
    swarms.forEach(swarm -> text.append(System.lineSeparator()).append(swarm));
    return text.toString();
  }

  long seed() {
    return seed;
  }

  Optional<Plan> plan() {
    return plan;
  }

  SeedHistory history() {
    return history;
  }

  List<Swarm> swarms() {
    return swarms;
  }

  long steps() {
    return steps;
  }

  boolean hasSimulated() {
    return hasSimulated;
  }

  boolean isRecorded() {
    return isRecorded;
  }

  long breakAt() {
    return breakAt;
  }

  /** Returns the simulation of a recorded attempt that started or failed last. */
  Simulation recorded() {
    return recorded;
  }

  void focusOn(Simulation simulation) {
    hasSimulated = true;
    recorded = isRecorded ? simulation : null;
  }

  /** Counts a step, or an advance of the clock. */
  void step() {
    if (++steps > maxSteps) {
      throw new OutOfSteps();
    }
  }
}
