package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.time.Duration;
import java.util.List;

/**
 * Checks that a lock outlives its holders: while clients request it, one acquires it at least every
 * 15 s. Unknown if they requested it for less time than that.
 */
public final class TheLockGoesOn extends NamedChecker {
  private static final Duration BOUND = Duration.ofSeconds(15);

  @Override
  public CheckResult check(History history) {
    List<Call> asked = history.calls("acquire");
    if (asked.isEmpty()) {
      return unknown("no client requested the lock");
    }
    long since = asked.getFirst().invocation().timeNanos();
    long end = asked.getLast().invocation().timeNanos();
    if (end - since < BOUND.toNanos()) {
      return unknown(
          "clients requested the lock for only %d s; the check needs 15 s",
          (end - since) / 1_000_000_000);
    }
    long longest = 0;
    for (Call acquired : Values.succeeded(history, "acquire")) {
      long at = acquired.completion().orElseThrow().timeNanos();
      longest = Math.max(longest, at - since);
      since = Math.max(since, at);
    }
    longest = Math.max(longest, end - since);
    String detail =
        "the longest time without an acquisition was %d ms; %d ms are allowed"
            .formatted(longest / 1_000_000, BOUND.toMillis());
    return longest > BOUND.toNanos()
        ? broken(detail, List.of(detail))
        : holds(asked.size(), detail);
  }
}
