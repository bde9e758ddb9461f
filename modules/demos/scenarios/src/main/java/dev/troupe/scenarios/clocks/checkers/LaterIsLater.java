package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.TimedValue;

/**
 * Checks external consistency: a write that begins after another has completed gets a later
 * timestamp, on any node. Unknown without two such writes.
 */
public final class LaterIsLater extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var pairs = TimedValue.successions(history.calls("written"), "date");
    for (var pair : pairs) {
      if (pair.increase() <= 0) {
        String story =
            "a write began %d µs after another had completed, but its timestamp is %d µs earlier"
                .formatted(pair.later().start() - pair.earlier().end(), -pair.increase());
        return broken(story, pair.sketch());
      }
    }
    return pairs.isEmpty()
        ? unknown("no write began after another had completed")
        : holds(pairs.size(), "%d writes, each timestamped after all completed ones", pairs.size());
  }
}
