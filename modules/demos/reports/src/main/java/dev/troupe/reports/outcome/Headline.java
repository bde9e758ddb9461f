package dev.troupe.reports.outcome;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Summarizes the result of the pattern or the twin in one sentence. */
public final class Headline {
  private Headline() {}

  /** Returns the reason for the verdict: the failed checks, what is missing, or what held. */
  public static String reason(RunResult side) {
    return switch (side.verdict()) {
      case BROKEN -> details(side, Verdict.BROKEN);
      case INCONCLUSIVE -> missing(side);
      case HOLDS -> details(side, Verdict.HOLDS);
    };
  }

  private static String missing(RunResult side) {
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, Long> reached : side.reached().entrySet()) {
      if (reached.getValue() == 0) {
        parts.add(reached.getKey() + " never happened");
      }
    }
    String unknown = details(side, Verdict.UNKNOWN);
    if (!unknown.isEmpty()) {
      parts.add(unknown);
    }
    return String.join("; ", parts);
  }

  /** Returns only the first detail; the table of checks has all of them. */
  private static String details(RunResult side, Verdict verdict) {
    return side.checks().stream()
        .filter(check -> check.verdict() == verdict)
        .map(CheckResult::detail)
        .findFirst()
        .orElse("");
  }
}
