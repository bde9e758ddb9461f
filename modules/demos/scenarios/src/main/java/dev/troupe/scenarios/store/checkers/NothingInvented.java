package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each value read was written to that key by a write that had begun, did not definitely
 * fail, and was not a deletion.
 *
 * <p>Unknown if nothing was read.
 */
public final class NothingInvented extends NamedChecker {
  public NothingInvented() {
    super("nothing-invented");
  }

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<String> evidence = new ArrayList<>();
    int values = 0;
    for (ReadResult read : store.reads()) {
      values += read.values().size();
      for (String value : read.values()) {
        Written write = store.key(read.key()).find(value);
        if (write == null) {
          evidence.add("%s: nobody wrote %s".formatted(read, value));
        } else if (!Values.possible(write.call())) {
          evidence.add("%s: writing %s had failed".formatted(read, value));
        } else if (read.call().endedBefore(write.call())) {
          evidence.add("%s: %s was written later".formatted(read, value));
        } else if (write.removed()) {
          evidence.add("%s: %s is a deletion".formatted(read, value));
        }
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d of %d values read were never validly written".formatted(evidence.size(), values),
          evidence);
    }
    return values == 0
        ? unknown("nothing to check: no value was read")
        : holds("%d values read, all written".formatted(values));
  }
}
