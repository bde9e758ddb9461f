package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/**
 * Checks that a quorum read reflects every quorum write that was acknowledged before it began.
 *
 * <p>Unknown if no quorum read followed such a write.
 */
public final class QuorumReadsSeeWrites extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    var findings = findings();
    long checked = 0;
    for (ReadResult read : store.gets()) {
      if (!read.byQuorum()) {
        continue;
      }
      var key = store.key(read.key());
      for (Written write : key.acknowledged()) {
        if (write.byQuorum() && write.call().endedBefore(read.call())) {
          checked++;
          if (!key.covers(read.values(), write.value())) {
            findings
                .add(
                    "%s: lacks %s, acknowledged by operation %d",
                    read, write.value(), write.call().endIndex())
                .context(write.call())
                .culprit(read.call());
          }
        }
      }
    }
    return findings
        .ifBroken("%d times a quorum read missed an acknowledged write", findings.count())
        .unknownIf(checked == 0, "nothing to check: no quorum read followed a quorum write")
        .elseHolds(checked, "%d pairs of a write and a later read", checked);
  }
}
