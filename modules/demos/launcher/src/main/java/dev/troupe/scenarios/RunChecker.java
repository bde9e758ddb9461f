package dev.troupe.scenarios;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.run.Run;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.Job;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies a script's checks to a run.
 *
 * <p>A run cannot pass if a fault was not injected, because that fault might have broken it, or if
 * it did not settle in time. It can still be broken. Either case is reported as an additional
 * check, before the script's own.
 */
public final class RunChecker {

  /** The name of the check that reports faults that could not be injected. */
  public static final String FAULTS_INJECTED = "faults-played";

  static final String SETTLED = "settled-in-time";

  private final Script script;
  private final Job job;
  private final Run.Result result;

  private RunChecker(Script script, Run.Result result) {
    this.script = script;
    this.job = JobRegistry.job(script);
    this.result = result;
  }

  static RunResult pattern(Script script, Run.Result result) {
    var checker = new RunChecker(script, result);
    return RunResult.pattern(checker.checks(), checker.reached(), checker.figures())
        .withStory(checker.job.story(result.recording()));
  }

  /**
   * @param mustBreak the one check that decides the twin's verdict
   */
  static RunResult twin(Script script, Run.Result result, String mustBreak) {
    var checker = new RunChecker(script, result);
    RunResult twin =
        RunResult.twin(checker.checks(), checker.reached(), checker.figures(), mustBreak);
    // Only one check decides a twin's verdict, so missed faults need separate handling.
    boolean spared = twin.verdict() == RunVerdict.HOLDS && !result.notInjected().isEmpty();
    return spared ? twin.as(RunVerdict.INCONCLUSIVE) : twin;
  }

  private List<CheckResult> checks() {
    var checks = new ArrayList<CheckResult>();
    if (!result.notInjected().isEmpty()) {
      checks.add(CheckResult.unknown(FAULTS_INJECTED, String.join("; ", result.notInjected())));
    }
    // A broken expectation of a workload already says what was not final.
    if (!result.settled()
        && result.checked().stream().noneMatch(it -> it.verdict() == Verdict.BROKEN)) {
      checks.add(
          CheckResult.unknown(
              SETTLED,
              "the result was not final when the time to settle (%d s) was over; the checks use the state at that time"
                  .formatted(script.settle().toSeconds())));
    }
    result.checked().stream()
        .filter(it -> !script.expect().contains(it.name()))
        .forEach(checks::add);
    for (String name : script.expect()) {
      checks.add(
          result.checked().stream()
              .filter(it -> it.name().equals(name))
              .findFirst()
              .orElseGet(() -> checker(name).check(result.recording().history())));
    }
    return checks;
  }

  private Map<String, Long> reached() {
    var counts = new LinkedHashMap<String, Long>();
    for (String name : script.reached()) {
      counts.put(
          name,
          job.reached().getOrDefault(name, run -> run.later(name)).applyAsLong(result.recording()));
    }
    return counts;
  }

  private Checker checker(String name) {
    return job.checkers().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  private Map<String, Number> figures() {
    var figures = new LinkedHashMap<String, Number>();
    result.membersUp().ifPresent(time -> figures.put("members-up-ms", time.toMillis()));
    figures.put("ready-ms", result.ready().toMillis());
    figures.putAll(job.figures(result.recording()));
    return figures;
  }
}
