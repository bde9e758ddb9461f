package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a quorum read reflects every quorum write that was acknowledged before it began.
 *
 * <p>Unknown if no quorum read followed such a write.
 */
public final class QuorumReadsSeeWrites extends NamedChecker {
  public QuorumReadsSeeWrites() {
    super("quorum-reads-see-writes");
  }

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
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
            if (evidence.isEmpty()) {
              sketch.context(write.call()).culprit(read.call());
            }
            evidence.add(
                "%s: lacks %s, acknowledged by operation %d"
                    .formatted(read, write.value(), write.call().endIndex()));
          }
        }
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d times a quorum read missed an acknowledged write".formatted(evidence.size()),
          evidence,
          sketch);
    }
    return checked == 0
        ? unknown("nothing to check: no quorum read followed a quorum write")
        : holds("%d pairs of a write and a later read".formatted(checked));
  }
}
