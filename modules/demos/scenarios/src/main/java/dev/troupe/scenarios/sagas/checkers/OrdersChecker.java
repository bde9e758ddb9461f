package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks the last read of the shop. Unknown if there is no read or no acknowledged order, or if an
 * acknowledgement came after the read was invoked.
 */
abstract class OrdersChecker extends NamedChecker {

  /** The number of checked cases, and the detail for a history without violations. */
  record Checked(long cases, String detail) {}

  /** Adds the violations to the findings. */
  abstract Checked inspect(OrdersHistory seen, ShopRead read, Findings findings);

  @Override
  public final CheckResult check(History history) {
    var seen = OrdersHistory.of(history);
    if (seen.reads().isEmpty()) {
      return unknown("nothing to check: the shop was never read");
    }
    ShopRead last = seen.reads().getLast();
    List<Placement> acknowledged = seen.acknowledged();
    long late = acknowledged.stream().filter(p -> !p.call().endedBefore(last.call())).count();
    var findings = findings();
    findings.unknownIf(acknowledged.isEmpty(), "nothing to check: no order was acknowledged");
    findings.unknownIf(
        late > 0, "%d acknowledged after the last read was invoked: read again at the end", late);
    Checked checked = inspect(seen, last, findings);
    return findings
        .ifBroken("%d of %d orders: %s", findings.count(), seen.attempts().size(), findings.first())
        .elseHolds(checked.cases(), checked.detail());
  }
}
