package dev.troupe.simulation;

/** The failure of a run. Its message gives the seed, the time, the reason and how to replay it. */
public final class SimulationFailure extends AssertionError {

  private static final long serialVersionUID = 1;

  private final long seed;
  private final String what;

  SimulationFailure(long seed, String what, String message, Throwable cause) {
    super(message, cause);
    this.seed = seed;
    this.what = what;
  }

  /** Creates a failure that describes the run's current state. */
  static SimulationFailure of(Simulation run, String what, Throwable cause) {
    StringBuilder text = new StringBuilder();
    text.append(
            "seed %d, %.6f s, step %d: %s%n"
                .formatted(run.seed(), run.time().toNanos() / 1e9, run.steps(), what))
        .append(Sweep.replay(run.seed()))
        .append("%nThe last steps:".formatted());
    run.trace().last().forEach(entry -> text.append("%n  ".formatted()).append(entry));
    return new SimulationFailure(run.seed(), what, text.toString(), cause);
  }

  /** Returns the seed that reproduces the failure. */
  public long seed() {
    return seed;
  }

  /** Returns the reason, without seed and time. */
  String what() {
    return what;
  }
}
