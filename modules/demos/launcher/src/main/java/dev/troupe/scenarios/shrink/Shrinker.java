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
  private String reportedSize = "";
  private final String check;
  private Script script;
  private long seed;
  private Duration lasted;
  private int runs = 1;

  private Shrinker(Trial trial, int maxRuns, String check, Consumer<String> progress) {
    this.trial = trial;
    this.maxRuns = maxRuns;
    this.check = check;
    this.progress = progress;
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
        .map(check -> new Shrinker(trial, maxRuns, check, progress).shrink(script, seed, seen));
  }

  private Shrunk shrink(Script whole, long firstSeed, Trial.Seen seen) {
    continueFrom(whole, firstSeed, seen);
    Size from = Size.of(script, lasted);
    Script before;
    do {
      before = script;
      duration();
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

  /** A run that ends with its faults has fewer requests to remove. */
  private void duration() {
    if (!script.duration().isZero()) {
      stillFails(script.withDuration(Duration.ZERO), 1);
    }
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
    IntStream.range(JobRegistry.job(script).fewest(), script.nodes())
        .filter(count -> count >= highestNode())
        .anyMatch(count -> stillFails(script.withNodes(count), SCHEDULES));
  }

  private void clients() {
    var workload = script.workload();
    IntStream.range(1, RequestSchedule.clients(workload))
        .mapToObj(count -> workload.with(RequestSchedule.CLIENTS, count))
        .anyMatch(fewer -> stillFails(script.withWorkload(fewer), SCHEDULES));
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
    for (Fault candidate : candidates) {
      var faults = new ArrayList<>(script.faults());
      faults.set(index, candidate);
      if (stillFails(script.withFaults(faults), schedules)) {
        return true;
      }
    }
    return false;
  }

  /** Nodes that a fault names cannot be removed. */
  private int highestNode() {
    var targets = script.faults().stream().flatMap(fault -> fault.action().targets().stream());
    return targets.flatMapToInt(Shrinker::number).max().orElse(1);
  }

  private static IntStream number(Target target) {
    return switch (target) {
      case Target.Node(int number) -> IntStream.of(number);
      case Target.Several(var targets) -> targets.stream().flatMapToInt(Shrinker::number);
      case Target.Role role -> IntStream.empty();
    };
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
    continueFrom(candidate, tried, seen);
    return true;
  }

  private void continueFrom(Script candidate, long tried, Trial.Seen seen) {
    script = candidate;
    seed = tried;
    lasted = seen.lasted();
    String size = Size.of(script, lasted).text();
    if (!size.equals(reportedSize)) {
      reportedSize = size;
      progress.accept(size);
    }
  }
}
