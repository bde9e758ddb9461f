package dev.troupe.scenarios.heartbeat.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.heartbeat.checkers.WatchHistory.View;
import java.util.List;
import java.util.Optional;

/**
 * Checks that in its last response, each running node sees every other running node as healthy.
 *
 * <p>Unknown if a running node did not respond after the last fault.
 */
public final class AllHealthyInTheEnd extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var watched = WatchHistory.of(history);
    List<String> up = watched.nodes().stream().filter(watched.faults()::isUpInTheEnd).toList();
    if (up.isEmpty()) {
      return unknown("nothing to check: no running node was queried");
    }
    var findings = findings();
    for (String node : up) {
      Optional<View> last =
          watched.views().stream()
              .filter(it -> it.node().equals(node) && watched.faults().isOver(it.call()))
              .reduce((first, second) -> second);
      if (last.isEmpty()) {
        return unknown(node + " was not queried at the end, or did not respond");
      }
      for (String peer : up) {
        Level level = last.get().levels().getOrDefault(peer, Level.UNKNOWN);
        if (!peer.equals(node) && level != Level.HEALTHY) {
          findings.add("at the end %s sees %s as %s", node, peer, level);
        }
      }
    }
    String counted = "%d nodes are running".formatted(up.size());
    return findings
        .ifBroken(counted + ", %d verdicts are not healthy".formatted(findings.count()))
        .elseHolds(up.size() * (up.size() - 1L), counted + ", and see each other as healthy");
  }
}
