package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;

/** Reads the histories of this package. */
final class CoordinationHistory {

  private CoordinationHistory() {}

  static List<Call> ok(History history, String function) {
    return history.calls(function).stream().filter(Values::ok).toList();
  }

  static Fields argument(Call call) {
    return new Fields(call.invocation().index(), call.argument(), "coordination");
  }

  static Fields result(Call call) {
    var end = Values.result(call);
    return new Fields(end.index(), end.value(), "coordination");
  }
}
