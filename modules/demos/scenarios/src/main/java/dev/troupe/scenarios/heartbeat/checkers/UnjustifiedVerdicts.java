package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks that verdicts were justified: the peer may have been silent for longer than is tolerated.
 */
abstract class UnjustifiedVerdicts extends NamedChecker {

  private static final long STEP = 10_000;

  /** Checks the selected verdicts against the longest tolerated silence, in microseconds. */
  final CheckResult check(History history, Predicate<Change> verdicts, long tolerated) {
    var watched = WatchHistory.of(history);
    if (watched.nodes().isEmpty()) {
      return unknown("nothing to check: no node was asked for its peers");
    }
    List<Change> checked = watched.changes().stream().filter(verdicts).toList();
    var findings = findings();
    for (Change change : checked) {
      long silence = silence(watched.hearing(change.peer(), change.node()), change.at());
      if (silence <= tolerated) {
        findings.add(
            "%s, which had been silent for at most %s", change, DetectorBounds.seconds(silence));
      }
    }
    return findings
        .ifBroken("%d of %d verdicts were about a reachable peer", findings.count(), checked.size())
        .elseHolds(
            watched.pairs(),
            "%d nodes gave %d verdicts, none about a reachable peer",
            watched.nodes().size(),
            checked.size());
  }

  /**
   * Takes the maximum over the last moments, because a heartbeat may have arrived but not been
   * read.
   */
  private static long silence(Silence hearing, long time) {
    long longest = 0;
    for (long at = time - DetectorBounds.UNNOTICED; at <= time; at += STEP) {
      longest = Math.max(longest, hearing.silentAtMost(at));
    }
    return longest;
  }
}
