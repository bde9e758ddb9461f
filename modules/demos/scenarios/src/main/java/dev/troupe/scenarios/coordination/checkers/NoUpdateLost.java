package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that a counter's final value includes each acknowledged increment, and none that was not
 * requested.
 */
public final class NoUpdateLost extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    long min = Values.succeeded(history, "add").size();
    long max = history.calls("add").stream().filter(Values::possible).count();
    List<Call> reads = Values.succeeded(history, "read");
    if (min == 0 || reads.isEmpty()) {
      return unknown("nothing to check: %d increments and %d reads succeeded", min, reads.size());
    }
    Call last = reads.getLast();
    long value = Fields.result(last).number("value");
    String detail =
        "the final count is %d; it must be between %d and %d".formatted(value, min, max);
    return value < min || value > max
        ? broken(detail, new Sketch().culprit(last))
        : holds(min, detail);
  }
}
