package dev.troupe.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The conditions that must hold after every step of a run. */
final class Invariants {

  private record Invariant(String name, BooleanSupplier holds) {
    String broken() {
      return "invariant '" + name + "' is broken";
    }
  }

  private final Simulation run;
  private final List<Invariant> invariants = new ArrayList<>();

  Invariants(Simulation run) {
    this.run = run;
  }

  void add(String name, BooleanSupplier holds) {
    invariants.add(new Invariant(name, holds));
  }

  /** Fails the run if a condition is false or fails an assertion. */
  void check() {
    for (Invariant invariant : invariants) {
      try {
        if (!invariant.holds.getAsBoolean()) {
          throw failure(invariant, "", null);
        }
      } catch (SimulationFailure known) {
        throw known;
      } catch (AssertionError | RuntimeException thrown) {
        if (!SimulationFailure.isAssertion(thrown)) {
          throw thrown;
        }
        throw failure(invariant, ": " + thrown.getMessage(), thrown);
      }
    }
  }

  private SimulationFailure failure(Invariant invariant, String details, Throwable cause) {
    var reason =
        new SimulationFailure.Reason(invariant.broken() + details, invariant.broken(), true);
    return SimulationFailure.of(run, reason, cause);
  }
}
