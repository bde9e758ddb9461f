package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayDeque;
import java.util.List;

/**
 * In any 5 s the cluster grants at most six seconds' worth of permits; the extra second is the
 * burst allowance. Unknown if no window contains even one second's worth.
 */
public final class WithinTheLimit extends NamedChecker {
  private static final long WINDOW = 5_000_000_000L;
  private static final int SECONDS = 6;

  @Override
  public CheckResult check(History history) {
    var window = new ArrayDeque<Long>();
    int max = 0;
    long limit = 0;
    List<Call> granted = Values.succeeded(history, "permit");
    for (Call permit : granted) {
      limit = Fields.argument(permit).number("per_second");
      long at = permit.completion().orElseThrow().timeNanos();
      window.addLast(at);
      window.removeIf(earlier -> earlier <= at - WINDOW);
      max = Math.max(max, window.size());
    }
    if (granted.isEmpty() || max < limit) {
      return unknown("at most %d permits were granted in 5 s: too few to test the limit", max);
    }
    String detail =
        "up to %d permits in 5 s; a limit of %d per second allows %d"
            .formatted(max, limit, limit * SECONDS);
    return max > limit * SECONDS ? broken(detail, List.of(detail)) : holds(granted.size(), detail);
  }
}
