package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that anti-entropy transfers at most three times as many keys as differ between replicas.
 *
 * <p>Unknown if no keys differed.
 */
public final class OnlyDifferencesMove extends NamedChecker {
  private static final int WAYS = 3;

  @Override
  public CheckResult check(History history) {
    long differing = 0;
    long moved = 0;
    for (var call : history.calls("homes-settled")) {
      var fields = Fields.argument(call);
      differing += fields.number("brought") + fields.number("sent");
      moved += fields.number("moved");
    }
    String detail =
        "%d keys differed between replicas and %d were transferred; %d are allowed"
            .formatted(differing, moved, WAYS * differing);
    if (differing == 0) {
      return unknown(detail);
    }
    return moved <= WAYS * differing ? holds(differing, detail) : broken(detail, List.of(detail));
  }
}
