package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.sagas.checkers.OrdersHistory.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that every charged order was shipped or refunded, or is parked or abandoned for an
 * operator.
 *
 * <p>Unknown while a charged order without a parcel is still running.
 */
public final class NoPaymentWithoutParcel extends NamedChecker {
  public NoPaymentWithoutParcel() {
    super("no-payment-without-parcel");
  }

  @Override
  public CheckResult check(History history) {
    return OrdersHistory.of(history).checked(name(), NoPaymentWithoutParcel::look);
  }

  private static Finding look(ShopRead read) {
    List<String> paid = read.effects().keySet().stream().filter(read::paid).toList();
    List<String> evidence = new ArrayList<>();
    int open = 0;
    int parked = 0;
    for (String order : paid) {
      if (read.shipped(order)) {
        continue;
      }
      State state = read.orders().get(order);
      if (state != null && state.withAPerson()) {
        parked++;
      } else if (state != null && !state.ended()) {
        open++;
      } else {
        evidence.add(
            "%s is charged, neither shipped nor refunded, and is %s"
                .formatted(order, read.standing(order)));
      }
    }
    return new Finding(
        evidence,
        "%d paid, %d of them shipped, %d parked or abandoned"
            .formatted(paid.size(), paid.size() - parked, parked),
        open == 0
            ? Optional.empty()
            : Optional.of("%d orders are paid but not shipped, and still running".formatted(open)));
  }
}
