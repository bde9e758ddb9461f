package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Target;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.simulation.explain.DeltaDebugging;
import dev.troupe.simulation.explain.FaultShrinker;
import dev.troupe.simulation.explain.FaultShrinker.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Reduces a failing script, greatest gain first: faults, their causes, nodes, clients, requests,
 * times; again from the start until a round changes nothing. The faults are reduced by the {@link
 * FaultShrinker} of simulation tests; the other passes need a script.
 */
public final class Shrinker {

  /**
   * Removing a node or moving a fault changes the rest of the schedule, which can hide a narrow
   * race. So this many seeds are tried.
   */
  private static final int SCHEDULES = 4;

  private final Trial trial;
  private final int maxRuns;
  private final Consumer<String> progress;
  private final String check;
  private final Size from;
  private Script script;
  private long seed;
  private Duration lasted;
  private int runs;

  private Shrinker(
      Trial trial,
      int maxRuns,
      Script script,
      long seed,
      String check,
      Duration lasted,
      Consumer<String> told) {
    this.trial = trial;
    this.maxRuns = maxRuns;
    this.script = script;
    this.seed = seed;
    this.check = check;
    this.lasted = lasted;
    this.progress = told;
    this.from = Size.of(script, lasted);
    this.runs = 1;
  }

  /**
   * Shrinks a script that fails with this seed.
   *
   * @param maxRuns the maximum number of runs
   * @param progress receives the new size after each reduction
   * @return empty if the script does not fail
   */
  public static Optional<Shrunk> shrink(
      Script script, long seed, Trial trial, int maxRuns, Consumer<String> progress) {
    Trial.Seen seen = trial.play(script, seed);
    return seen.broken().stream()
        .findFirst()
        .map(
            check ->
                new Shrinker(trial, maxRuns, script, seed, check, seen.lasted(), progress)
                    .shrink());
  }

  private Shrunk shrink() {
    progress.accept(Size.of(script, lasted).text());
    Script before;
    do {
      before = script;
      faults();
      causes();
      nodes();
      if (JobRegistry.job(script).settings().containsKey(RequestSchedule.TURNS)) {
        clients();
        requests();
      }
      times(); // last: with minimal durations, little else can be removed
    } while (!script.equals(before) && runs < maxRuns);
    return new Shrunk(script, seed, check, from, Size.of(script, lasted), runs);
  }

  /** Uses at most half of the remaining runs. A fault's id is its index, and a schedule a seed. */
  private void faults() {
    Script whole = script;
    long first = seed;
    FaultShrinker.shrink(
        IntStream.range(0, whole.faults().size()).mapToObj(Integer::toString).toList(),
        0,
        Math.ceilDiv(maxRuns - runs, 2),
        (plan, maxSteps) -> {
          var some = plan.faults().stream().map(Integer::parseInt).map(whole.faults()::get);
          boolean fails = failsWith(whole.withFaults(some.toList()), first + plan.schedule());
          return new Outcome(Optional.of(plan.faults()).filter(ids -> fails), 0);
        },
        reportedByFailsWith -> {});
  }

  /** Tries the most informative trace points first. */
  private void causes() {
    Job job = JobRegistry.job(script);
    for (int i = 0; i < script.faults().size(); i++) {
      replace(
          i,
          Causes.of(script.faults().get(i), job.tracePoints(), job.group().isPresent()),
          SCHEDULES);
    }
  }

  private void nodes() {
    firstThatFails(
        IntStream.range(JobRegistry.job(script).fewest(), script.nodes())
            .filter(count -> count >= highestNode())
            .mapToObj(script::withNodes)
            .toList(),
        SCHEDULES);
  }

  private void clients() {
    var workload = script.workload();
    firstThatFails(
        IntStream.range(1, RequestSchedule.clients(workload))
            .mapToObj(count -> script.withWorkload(workload.with(RequestSchedule.CLIENTS, count)))
            .toList(),
        SCHEDULES);
  }

  /** Uses at most half of the remaining runs, because there are hundreds of requests. */
  private void requests() {
    var workload = script.workload();
    int limit = (runs + maxRuns) / 2;
    DeltaDebugging.minimize(
        RequestSchedule.within(workload, lasted),
        turns ->
            runs < limit
                && stillFails(script.withWorkload(workload.with(RequestSchedule.TURNS, turns)), 1));
  }

  private void times() {
    for (int i = 0; i < script.faults().size(); i++) {
      boolean changed = true;
      while (changed) {
        Fault fault = script.faults().get(i);
        changed = replace(i, Times.shorter(fault), 1) || replace(i, Times.earlier(fault), 1);
      }
    }
  }

  private boolean replace(int index, List<Fault> candidates, int schedules) {
    return firstThatFails(
        candidates.stream()
            .map(
                candidate -> {
                  var faults = new ArrayList<>(script.faults());
                  faults.set(index, candidate);
                  return script.withFaults(faults);
                })
            .toList(),
        schedules);
  }

  /** Nodes that a fault names cannot be removed. */
  private int highestNode() {
    return script.faults().stream().flatMapToInt(Shrinker::numbers).max().orElse(1);
  }

  private static IntStream numbers(Fault fault) {
    return fault.action().targets().stream().flatMapToInt(Shrinker::number);
  }

  private static IntStream number(Target target) {
    return switch (target) {
      case Target.Node(int number) -> IntStream.of(number);
      case Target.Several(var targets) -> targets.stream().flatMapToInt(Shrinker::number);
      case Target.Role role -> IntStream.empty();
    };
  }

  private boolean firstThatFails(List<Script> candidates, int schedules) {
    return candidates.stream().anyMatch(candidate -> stillFails(candidate, schedules));
  }

  /** Tries {@code schedules} seeds, and continues from the first that fails the same check. */
  private boolean stillFails(Script candidate, int schedules) {
    return LongStream.range(seed, seed + schedules)
        .anyMatch(tried -> runs < maxRuns && failsWith(candidate, tried));
  }

  /** Runs the candidate, and continues from it if it fails the same check. */
  private boolean failsWith(Script candidate, long tried) {
    runs++;
    Trial.Seen seen = trial.play(candidate, tried);
    if (!seen.broken().contains(check)) {
      return false;
    }
    script = candidate;
    seed = tried;
    lasted = seen.lasted();
    progress.accept(Size.of(script, lasted).text());
    return true;
  }
}
