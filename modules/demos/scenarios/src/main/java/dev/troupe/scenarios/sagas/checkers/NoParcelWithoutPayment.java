package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.sagas.checkers.OrdersHistory.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that every shipped order has a charge that was not refunded, whatever the order's state.
 */
public final class NoParcelWithoutPayment extends NamedChecker {
  public NoParcelWithoutPayment() {
    super("no-parcel-without-payment");
  }

  @Override
  public CheckResult check(History history) {
    return OrdersHistory.of(history).checked(name(), NoParcelWithoutPayment::look);
  }

  private static Finding look(ShopRead read) {
    List<String> shipped = read.effects().keySet().stream().filter(read::shipped).toList();
    List<String> evidence = new ArrayList<>();
    for (String order : shipped) {
      if (!read.paid(order)) {
        boolean charged = !read.done(order, Effect.Kind.CHARGED).isEmpty();
        evidence.add(
            "%s was shipped, and %s: it is %s"
                .formatted(order, charged ? "refunded" : "never charged", read.standing(order)));
      }
    }
    return new Finding(
        evidence, "%d parcels, each paid for".formatted(shipped.size()), Optional.empty());
  }
}
