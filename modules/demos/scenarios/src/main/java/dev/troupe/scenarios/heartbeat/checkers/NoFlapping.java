package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that an observer marks a peer as unhealthy at most once if all its heartbeats arrive, only
 * late. The detector must adapt to the delay.
 *
 * <p>A verdict counts if both nodes have been running, and no message was lost or held, for 5 s.
 * Unknown if no node was queried.
 */
public final class NoFlapping extends NamedChecker {
  private static final int MAX_FLAPS = 1;

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    if (watched.nodes().isEmpty()) {
      return unknown("nothing to check: no node was asked for its peers");
    }
    Map<String, Integer> flaps = new TreeMap<>();
    for (Change change : watched.changes()) {
      if (change.isSuspicion() && isOnlyLate(watched, change)) {
        flaps.merge("%s of %s".formatted(change.node(), change.peer()), 1, Integer::sum);
      }
    }
    var findings = findings();
    long suspicions = watched.changes().stream().filter(Change::isSuspicion).count();
    findings.skip(
        suspicions - flaps.values().stream().mapToInt(times -> times).sum(),
        "suspicions after a pause, a crash or a broken link");
    flaps.forEach(
        (pair, times) -> {
          if (times > MAX_FLAPS) {
            findings.add("%s: marked unhealthy %d times", pair, times);
          }
        });
    int max = flaps.values().stream().mapToInt(times -> times).max().orElse(0);
    String counted =
        "a slow but live peer was marked unhealthy up to %d times by one observer; %d is allowed"
            .formatted(max, MAX_FLAPS);
    return findings.ifBroken(counted).elseHolds(watched.pairs(), counted);
  }

  private static boolean isOnlyLate(WatchHistory watched, Change change) {
    long from = change.at() - DetectorBounds.CALM;
    return watched.hearing(change.peer(), change.node()).isOpen(from, change.at())
        && watched.hearing(change.node(), change.peer()).isOpen(from, change.at());
  }
}
