package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Findings;
import java.util.List;

/** Checks that an acknowledged order appears in every later read. */
public final class NothingAcknowledgedIsLost extends OrdersChecker {

  @Override
  Checked inspect(OrdersHistory seen, ShopRead last, Findings findings) {
    List<Placement> acknowledged = seen.acknowledged();
    for (Placement placement : acknowledged) {
      seen.reads().stream()
          .filter(read -> placement.call().endedBefore(read.call()))
          .filter(read -> !read.orders().containsKey(placement.order()))
          .findFirst()
          .ifPresent(
              read ->
                  findings.add(
                      "%s acknowledged by operation %d, not known to the read that ended with operation %d",
                      placement.order(), placement.call().endIndex(), read.endIndex()));
    }
    return new Checked(
        acknowledged.size(), "%d acknowledged, all known".formatted(acknowledged.size()));
  }
}
