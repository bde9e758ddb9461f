package dev.troupe.scenarios;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.run.Run;
import dev.troupe.harness.world.World;
import dev.troupe.reports.outcome.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Lists the faults, calls and messages that led to the failure of a user's application. */
final class Explanation {
  /** A shrunk run has few calls. A longer list would hide the rest. */
  private static final int MAX_CALLS = 12;

  /** A call's effect often reaches the other nodes after its reply, as with gossip. */
  private static final Duration AFTERMATH = Duration.ofMillis(500);

  private Explanation() {}

  /** Returns only the outcomes of the calls and the world's notes if no check is broken. */
  static List<String> of(Run.Result run, RunResult verdicts, World world) {
    var lines = new ArrayList<>(run.summary());
    lines.addAll(world.notes());
    for (CheckResult check : verdicts.checks()) {
      if (check.verdict() == Verdict.BROKEN) {
        faults(run, lines);
        calls(run, lines);
        String failure = check.evidence().stream().findFirst().orElse(check.detail());
        lines.addAll(world.explain(failure, time -> isNearOneOfFewCalls(run, time)));
        break;
      }
    }
    return lines;
  }

  private static void faults(Run.Result run, List<String> lines) {
    List<AppliedFault> faults = run.recording().faults();
    lines.add(
        String.format(
            Locale.ROOT,
            "Times are seconds since the nodes started. The clients and the script began at %.4f.",
            run.recording().zeroNanos() / 1e9));
    lines.add(faults.isEmpty() ? "Faults: none." : "Faults:");
    faults.stream()
        .sorted(Comparator.comparingLong(AppliedFault::startNanos))
        .map(it -> line(it.startNanos(), it.text()))
        .distinct() // one for each node or link
        .forEach(lines::add);
  }

  private static void calls(Run.Result run, List<String> lines) {
    if (run.calls().size() > MAX_CALLS) {
      lines.add(
          "Calls: %d, in %s".formatted(run.calls().size(), run.recording().files().get("history")));
    } else {
      lines.add(run.calls().isEmpty() ? "Calls: none." : "Calls:");
      run.calls().forEach(it -> lines.add(line(it.start().toNanos(), it.text())));
    }
  }

  private static boolean isNearOneOfFewCalls(Run.Result run, Duration time) {
    return run.calls().size() <= MAX_CALLS
        && run.calls().stream()
            .anyMatch(
                it ->
                    it.start().compareTo(time) <= 0
                        && time.compareTo(it.end().plus(AFTERMATH)) <= 0);
  }

  private static String line(long nanos, String text) {
    return String.format(Locale.ROOT, "%10.4f  %s", nanos / 1e9, text);
  }
}
