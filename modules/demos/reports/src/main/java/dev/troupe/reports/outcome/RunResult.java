package dev.troupe.reports.outcome;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of running the pattern or the twin.
 *
 * @param verdict the overall verdict
 * @param checks in the script's order
 * @param reached how often each required condition was met, in the script's order
 * @param figures measurements; each name includes the unit, as in {@code members-up-ms}
 * @param trace the SHA-256 of the simulation's trace; empty on real JVMs
 * @param story what happened, in plain lines; empty for most workloads
 * @param explanation what led to a failure of a user's application, and any notes on the run
 */
public record RunResult(
    RunVerdict verdict,
    List<CheckResult> checks,
    Map<String, Long> reached,
    Map<String, Number> figures,
    Optional<String> trace,
    List<String> story,
    List<String> explanation) {

  public RunResult {
    checks = List.copyOf(checks);
    reached = Collections.unmodifiableMap(new LinkedHashMap<>(reached));
    figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
  }

  /**
   * Returns the pattern's result: broken if any check failed, else inconclusive if a check is
   * unknown or a condition was not reached, else holds.
   */
  public static RunResult pattern(
      List<CheckResult> checks, Map<String, Long> reached, Map<String, Number> figures) {
    boolean broken = checks.stream().anyMatch(check -> check.verdict() == Verdict.BROKEN);
    boolean shown =
        !checks.isEmpty()
            && checks.stream().allMatch(check -> check.verdict() == Verdict.HOLDS)
            && reached.values().stream().allMatch(count -> count > 0);
    RunVerdict verdict =
        broken ? RunVerdict.BROKEN : shown ? RunVerdict.HOLDS : RunVerdict.INCONCLUSIVE;
    return new RunResult(verdict, checks, reached, figures, Optional.empty(), List.of(), List.of());
  }

  /**
   * Returns the twin's result, whose verdict is that of the one check that it must fail. Failing
   * another check would not demonstrate the pattern.
   *
   * @throws IllegalArgumentException if that check is not among the checks
   */
  public static RunResult twin(
      List<CheckResult> checks,
      Map<String, Long> reached,
      Map<String, Number> figures,
      String mustBreak) {
    Verdict verdict =
        checks.stream()
            .filter(check -> check.name().equals(mustBreak))
            .map(CheckResult::verdict)
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the twin must break '%s', which was not checked".formatted(mustBreak)));
    return new RunResult(
        RunVerdict.of(verdict), checks, reached, figures, Optional.empty(), List.of(), List.of());
  }

  /** Returns a copy with this verdict. */
  public RunResult as(RunVerdict other) {
    return new RunResult(other, checks, reached, figures, trace, story, explanation);
  }

  /** Returns a copy with this story. */
  public RunResult withStory(List<String> lines) {
    return new RunResult(verdict, checks, reached, figures, trace, List.copyOf(lines), explanation);
  }

  /** Returns a copy with this trace hash. */
  public RunResult traced(Optional<String> hash) {
    return new RunResult(verdict, checks, reached, figures, hash, story, explanation);
  }

  /** Returns a copy with this explanation. */
  public RunResult explained(List<String> lines) {
    return new RunResult(verdict, checks, reached, figures, trace, story, List.copyOf(lines));
  }
}
