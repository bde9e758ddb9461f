package dev.troupe.simulation.explain;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** Finds a small subset of a run's faults with which it still fails. */
@API(status = API.Status.INTERNAL)
public final class FaultShrinker {

  /** A long run counts once against the budget for each of this many steps. */
  static final long STEPS_PER_RUN = 100_000;

  /**
   * Leaving out a fault shifts all later timing, which can hide a narrow race. So the remaining
   * faults are tried with this many schedules, or with more while there are more than {@link #FEW}.
   */
  private static final int SCHEDULES = 4;

  private static final int FEW = 3;
  private static final int REPORT_EVERY = 10;

  /**
   * A variation of a seed's run.
   *
   * @param faults the ids of the faults to inject, in their order
   * @param schedule varies latencies, the order of steps and, slightly, the times of the faults; 0
   *     is the original
   */
  public record Plan(List<String> faults, int schedule) {}

  /**
   * The outcome of a plan.
   *
   * @param failedWith the faults that were injected, if the run failed like the original
   */
  public record Outcome(Optional<List<String>> failedWith, long steps) {}

  /** Runs a plan. */
  @FunctionalInterface
  public interface Trial {
    /** Gives up after {@code maxSteps}, since a test can wait indefinitely for a missing fault. */
    Outcome run(Plan plan, long maxSteps);
  }

  /**
   * The smallest failing plan that was found.
   *
   * @param isMinimal false if the budget ran out before each fault was shown to be needed
   */
  public record Result(Plan plan, int runs, boolean isMinimal) {}

  private final Trial trial;
  private final Consumer<String> progress;
  private final int faultsAtFirst;
  private final long maxSteps;
  private final Map<Plan, Boolean> tried = new HashMap<>(); // never iterated
  private Plan best;
  private long budget;
  private boolean wasCutShort;

  private FaultShrinker(
      List<String> faults, long steps, long budget, Trial trial, Consumer<String> progress) {
    this.trial = trial;
    this.progress = progress;
    this.faultsAtFirst = faults.size();
    this.maxSteps = maxSteps(steps);
    this.best = new Plan(faults, 0);
    this.budget = budget;
  }

  /**
   * Shrinks the faults of a failed run. The result depends on no clock.
   *
   * @param steps the length of that run
   * @param budget the maximum number of runs
   */
  public static Result shrink(
      List<String> faults, long steps, long budget, Trial trial, Consumer<String> progress) {
    return new FaultShrinker(faults, steps, budget, trial, progress).shrink();
  }

  /** Returns the most steps that a variation of a run of this length may take. */
  public static long maxSteps(long steps) {
    return 4 * steps + STEPS_PER_RUN;
  }

  private Result shrink() {
    minimize(0);
    boolean isMinimal = !wasCutShort;
    for (int schedule = 1; isWorthTrying(schedule); schedule++) {
      Plan before = best;
      minimize(schedule);
      isMinimal = best.equals(before) ? isMinimal : !wasCutShort;
    }
    return new Result(best, tried.size(), isMinimal);
  }

  private boolean isWorthTrying(int schedule) {
    return budget > 0 && best.faults().size() > (schedule < SCHEDULES ? 1 : FEW);
  }

  /** Tries the latest faults first, since they are the most likely cause. */
  private void minimize(int schedule) {
    DeltaDebugging.minimize(
        best.faults().reversed(), some -> fails(new Plan(some.reversed(), schedule)));
  }

  private boolean fails(Plan plan) {
    if (tried.containsKey(plan)) {
      return tried.get(plan);
    }
    if (budget <= 0) {
      wasCutShort = true;
      return false;
    }
    Outcome outcome = trial.run(plan, Math.min(maxSteps, budget * STEPS_PER_RUN));
    budget -= Math.max(1, Math.ceilDiv(outcome.steps(), STEPS_PER_RUN));
    tried.put(plan, outcome.failedWith().isPresent());
    var smaller = outcome.failedWith().filter(faults -> faults.size() < best.faults().size());
    smaller.ifPresent(faults -> best = new Plan(faults, plan.schedule()));
    if (smaller.isPresent() || tried.size() % REPORT_EVERY == 0) {
      progress.accept(
          "%d of %d faults left after run %d"
              .formatted(best.faults().size(), faultsAtFirst, tried.size()));
    }
    return outcome.failedWith().isPresent();
  }
}
