package dev.troupe.simulation;

import dev.troupe.simulation.SimulationFailure.Reason;
import dev.troupe.simulation.guard.Watchdog;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Advances a run. A step that throws, blocks or breaks an invariant ends it with a {@link
 * SimulationFailure}.
 */
final class Stepper implements AutoCloseable {

  private static final Duration WHILE_DEBUGGING = Duration.ofDays(1);

  private record Invariant(String name, BooleanSupplier holds) {}

  private final Simulation run;
  private final List<Invariant> invariants = new ArrayList<>();
  private final Attempt attempt;
  private final Loop loop;
  private final Watchdog watchdog;

  Stepper(Simulation run) {
    this.run = run;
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

  /** Runs until the condition holds, and returns false if it did not by this loop time. */
  boolean runUntil(long end, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      if (!step(end)) {
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  void dropInvariants() {
    invariants.clear();
  }

  /** Adds a condition that must hold after every step. */
  void addInvariant(String name, BooleanSupplier holds) {
    invariants.add(new Invariant(name, holds));
  }

  /** Returns false if nothing is due until the limit, which is a loop time. */
  private boolean step(long limit) {
    attempt.step();
    boolean more = guarded(() -> loop.step(limit));
    for (Invariant invariant : invariants) {
      check(invariant);
    }
    return more;
  }

  /** Fails the run if the condition is false or fails an assertion. */
  private void check(Invariant invariant) {
    try {
      if (!invariant.holds.getAsBoolean()) {
        throw broken(invariant, "", null);
      }
    } catch (AssertionError | RuntimeException thrown) {
      if (thrown instanceof SimulationFailure || !SimulationFailure.isAssertion(thrown)) {
        throw thrown;
      }
      throw broken(invariant, ": " + thrown.getMessage(), thrown);
    }
  }

  private SimulationFailure broken(Invariant invariant, String details, Throwable cause) {
    String kind = "invariant '" + invariant.name + "' is broken";
    return SimulationFailure.of(run, new Reason(kind + details, kind, true), cause);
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
