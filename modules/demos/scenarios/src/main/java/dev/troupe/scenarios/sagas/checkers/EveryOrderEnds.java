package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Findings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Checks that in the last read no order is running, and that each order's effects match its state.
 *
 * <ul>
 *   <li>Completed: reserved, charged and shipped, with nothing undone.
 *   <li>Compensated: every reservation released, every charge refunded, and nothing shipped.
 *   <li>Parked or abandoned: anything, because an operator resolves it.
 * </ul>
 *
 * <p>Orders that are missing from the read are left to {@link NothingAcknowledgedIsLost}.
 */
public final class EveryOrderEnds extends OrdersChecker {

  @Override
  Checked inspect(OrdersHistory seen, ShopRead read, Findings findings) {
    Map<State, Integer> ends = new LinkedHashMap<>();
    for (String order : read.orders().keySet()) {
      State state = read.orders().get(order);
      ends.merge(state, 1, Integer::sum);
      findings.skip(state.needsOperator() ? 1 : 0, "effects of orders left to an operator");
      String wrong = wrong(read, order, state);
      if (!wrong.isEmpty()) {
        findings.add("%s is %s%s", order, state.label(), wrong);
      }
    }
    StringJoiner held = new StringJoiner(", ");
    ends.forEach((state, count) -> held.add(count + " " + state.label()));
    return new Checked(read.orders().size(), held.toString());
  }

  /** What contradicts the state; empty when nothing does. */
  private static String wrong(ShopRead read, String order, State state) {
    return switch (state) {
      case RUNNING, COMPENSATING -> " in the end";
      case PARKED, ABANDONED -> "";
      case COMPLETED -> effects(", but not ", read, order, false);
      case COMPENSATED -> effects(", but still ", read, order, true);
    };
  }

  /** Lists the order's effects that are present, or those that are missing; empty if none is. */
  private static String effects(String prefix, ShopRead read, String order, boolean present) {
    var effects = new StringJoiner(", ", prefix, "").setEmptyValue("");
    if (read.reserved(order) == present) {
      effects.add("reserved");
    }
    if (read.paid(order) == present) {
      effects.add("paid");
    }
    if (read.shipped(order) == present) {
      effects.add("shipped");
    }
    return effects.toString();
  }
}
