package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Findings;
import java.util.List;

/**
 * Checks that every charged order was shipped or refunded, or is parked or abandoned for an
 * operator.
 *
 * <p>Unknown while a charged order without a parcel is still running.
 */
public final class NoPaymentWithoutParcel extends OrdersChecker {

  @Override
  Checked inspect(OrdersHistory seen, ShopRead read, Findings findings) {
    List<String> paid = read.effects().keySet().stream().filter(read::paid).toList();
    int open = 0;
    int parked = 0;
    for (String order : paid) {
      if (read.shipped(order)) {
        continue;
      }
      State state = read.orders().get(order);
      if (state != null && state.needsOperator()) {
        parked++;
      } else if (state != null && !state.ended()) {
        open++;
      } else {
        findings.add(
            "%s is charged, neither shipped nor refunded, and is %s", order, read.standing(order));
      }
    }
    findings.unknownIf(open > 0, "%d orders are paid but not shipped, and still running", open);
    long charged =
        read.effects().keySet().stream()
            .filter(order -> !read.done(order, Effect.Kind.CHARGED).isEmpty())
            .count();
    return new Checked(
        charged,
        "%d paid, %d of them shipped, %d parked or abandoned"
            .formatted(paid.size(), paid.size() - parked, parked));
  }
}
