package dev.troupe.simulation;

import dev.troupe.simulation.SimulationFailure.Reason;
import dev.troupe.simulation.guard.Watchdog;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Problem;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Advances a run. A step that throws, blocks or breaks an invariant ends it with a {@link
 * SimulationFailure}.
 */
final class Stepper implements AutoCloseable {

  private static final Duration WHILE_DEBUGGING = Duration.ofDays(1);

  private final Simulation run;
  private final Invariants invariants;
  private final Attempt attempt;
  private final Loop loop;
  private final Watchdog watchdog;

  Stepper(Simulation run, Invariants invariants) {
    this.run = run;
    this.invariants = invariants;
    attempt = run.context().attempt();
    loop = run.loop();
    watchdog =
        new Watchdog(loop, attempt.breakAt() == 0 ? run.settings().blockedAfter : WHILE_DEBUGGING);
  }

  void startNodes() {
    guarded(
        () -> {
          run.nodes().forEach(SimulatedNode::start);
          return true;
        });
  }

  /** Runs until the condition holds, and returns false if it did not within the limit. */
  boolean runUntil(Duration limit, BooleanSupplier condition) {
    long end = loop.nanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (!step(end)) {
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  void runFor(Duration time) {
    long end = loop.nanos() + time.toNanos();
    while (step(end)) {
      // Each step advances the run.
    }
  }

  /** Returns false if nothing is due until the limit, which is a loop time. */
  boolean step(long limit) {
    attempt.step();
    boolean more = guarded(() -> loop.step(limit));
    invariants.check();
    return more;
  }

  /** A problem that the loop has recorded takes precedence, since it caused any later exception. */
  private boolean guarded(BooleanSupplier action) {
    try {
      boolean result = action.getAsBoolean();
      throwProblem();
      return result;
    } catch (SimulationFailure known) {
      throw known;
    } catch (Throwable thrown) { // Scala throws undeclared checked exceptions
      throwProblem();
      throw SimulationFailure.of(run, Reason.of("a step threw " + thrown, true), thrown);
    }
  }

  private void throwProblem() {
    Problem problem = loop.problem();
    if (problem != null) {
      Thread.interrupted(); // clears the watchdog's interrupt, if any
      throw SimulationFailure.of(run, Reason.of(problem.getMessage(), true), problem.getCause());
    }
  }

  @Override
  public void close() {
    watchdog.close();
  }
}
