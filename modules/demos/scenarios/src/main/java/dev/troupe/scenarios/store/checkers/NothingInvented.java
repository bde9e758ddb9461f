package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;

/**
 * Checks that each value read was written to that key by a write that had begun, did not definitely
 * fail, and was not a deletion.
 *
 * <p>Unknown if nothing was read.
 */
public final class NothingInvented extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    var findings = findings();
    int values = 0;
    for (ReadResult read : store.reads()) {
      values += read.values().size();
      for (String value : read.values()) {
        Written write = store.key(read.key()).find(value);
        if (write == null) {
          findings.add("%s: nobody wrote %s", read, value);
        } else if (!Values.possible(write.call())) {
          findings.add("%s: writing %s had failed", read, value);
        } else if (read.call().endedBefore(write.call())) {
          findings.add("%s: %s was written later", read, value);
        } else if (write.removed()) {
          findings.add("%s: %s is a deletion", read, value);
        }
      }
    }
    return findings
        .ifBroken("%d of %d values read were never validly written", findings.count(), values)
        .unknownIf(values == 0, "nothing to check: no value was read")
        .elseHolds(values, "%d values read, all written", values);
  }
}
