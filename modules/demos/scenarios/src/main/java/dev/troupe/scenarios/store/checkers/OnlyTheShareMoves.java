package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that adding a node to four or more moves at most a quarter of all partition replicas.
 *
 * <p>Unknown if nothing moved.
 */
public final class OnlyTheShareMoves extends NamedChecker {
  private static final int REPLICATION_FACTOR = 3;

  @Override
  public CheckResult check(History history) {
    var taken = history.calls("partition-taken");
    if (taken.isEmpty()) {
      return unknown("nothing moved");
    }
    var first = taken.getFirst();
    var fields = Fields.argument(first);
    long all = REPLICATION_FACTOR * fields.number("of");
    String detail =
        "%d of %d partition replicas moved (%d %%); 25 %% are allowed"
            .formatted(taken.size(), all, 100 * taken.size() / all);
    return 4L * taken.size() <= all ? holds(taken.size(), detail) : broken(detail, List.of(detail));
  }
}
