package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks that verdicts were justified: the peer may have been silent for longer than is tolerated.
 *
 * @param name the checker's name
 * @param verdicts selects the changes to check
 * @param tolerated the longest tolerated silence, in microseconds
 */
record UnjustifiedVerdicts(String name, Predicate<Change> verdicts, long tolerated) {

  private static final long STEP = 10_000;

  CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    if (watched.nodes().isEmpty()) {
      return CheckResult.unknown(name, "nothing to check: no node was asked for its peers");
    }
    List<Change> checked = watched.changes().stream().filter(verdicts).toList();
    List<String> evidence = new ArrayList<>();
    for (Change change : checked) {
      long silence = silence(watched.hearing(change.peer(), change.node()), change.at());
      if (silence <= tolerated) {
        evidence.add(
            "%s, which had been silent for at most %s"
                .formatted(change, DetectorBounds.seconds(silence)));
      }
    }
    return evidence.isEmpty()
        ? CheckResult.holds(
            name, "%d verdicts, each about an unreachable peer".formatted(checked.size()))
        : CheckResult.broken(
            name,
            "%d of %d verdicts were about a reachable peer"
                .formatted(evidence.size(), checked.size()),
            evidence);
  }

  /**
   * Takes the maximum over the last moments, because a heartbeat may have arrived but not been
   * read.
   */
  private static long silence(Silence hearing, long moment) {
    long longest = 0;
    for (long at = moment - DetectorBounds.UNNOTICED; at <= moment; at += STEP) {
      longest = Math.max(longest, hearing.silentAtMost(at));
    }
    return longest;
  }
}
