package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;

/** Reads the histories of this package. */
final class TimestampHistory {

  private TimestampHistory() {}

  static Fields of(Call call) {
    return new Fields(call.invocation().index(), call.argument(), "dates");
  }
}
