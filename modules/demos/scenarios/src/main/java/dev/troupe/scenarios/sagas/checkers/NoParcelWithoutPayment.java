package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Findings;
import java.util.List;

/**
 * Checks that every shipped order has a charge that was not refunded, whatever the order's state.
 */
public final class NoParcelWithoutPayment extends OrdersChecker {

  @Override
  Checked inspect(OrdersHistory seen, ShopRead read, Findings findings) {
    List<String> shipped = read.effects().keySet().stream().filter(read::shipped).toList();
    for (String order : shipped) {
      if (!read.paid(order)) {
        boolean charged = !read.done(order, Effect.Kind.CHARGED).isEmpty();
        findings.add(
            "%s was shipped, and %s: it is %s",
            order, charged ? "refunded" : "never charged", read.standing(order));
      }
    }
    return new Checked(shipped.size(), "%d parcels, each paid for".formatted(shipped.size()));
  }
}
