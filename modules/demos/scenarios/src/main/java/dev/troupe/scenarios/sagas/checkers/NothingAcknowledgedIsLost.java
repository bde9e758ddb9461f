package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.sagas.checkers.OrdersHistory.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that an acknowledged order appears in every later read. */
public final class NothingAcknowledgedIsLost extends NamedChecker {
  public NothingAcknowledgedIsLost() {
    super("nothing-acknowledged-is-lost");
  }

  @Override
  public CheckResult check(History history) {
    OrdersHistory seen = OrdersHistory.of(history);
    return seen.checked(name(), last -> look(seen));
  }

  private static Finding look(OrdersHistory seen) {
    List<Placement> acknowledged = seen.acknowledged();
    List<String> evidence = new ArrayList<>();
    for (Placement placement : acknowledged) {
      seen.reads().stream()
          .filter(read -> placement.call().endedBefore(read.call()))
          .filter(read -> !read.orders().containsKey(placement.order()))
          .findFirst()
          .ifPresent(
              read ->
                  evidence.add(
                      "%s acknowledged by operation %d, not known to the read that ended with operation %d"
                          .formatted(
                              placement.order(), placement.call().endIndex(), read.endIndex())));
    }
    return new Finding(
        evidence, "%d acknowledged, all known".formatted(acknowledged.size()), Optional.empty());
  }
}
