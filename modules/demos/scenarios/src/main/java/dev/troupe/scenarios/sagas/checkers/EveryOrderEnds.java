package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.sagas.checkers.OrdersHistory.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
public final class EveryOrderEnds extends NamedChecker {
  public EveryOrderEnds() {
    super("every-order-ends");
  }

  @Override
  public CheckResult check(History history) {
    return OrdersHistory.of(history).checked(name(), EveryOrderEnds::look);
  }

  private static Finding look(ShopRead read) {
    List<String> evidence = new ArrayList<>();
    Map<State, Integer> ends = new LinkedHashMap<>();
    read.orders()
        .forEach(
            (order, state) -> {
              ends.merge(state, 1, Integer::sum);
              String wrong = wrong(read, order, state);
              if (!wrong.isEmpty()) {
                evidence.add("%s is %s%s".formatted(order, state.label(), wrong));
              }
            });
    StringJoiner held = new StringJoiner(", ");
    ends.forEach((state, count) -> held.add(count + " " + state.label()));
    return new Finding(evidence, held.toString(), Optional.empty());
  }

  /** What contradicts the state; empty when nothing does. */
  private static String wrong(ShopRead read, String order, State state) {
    return switch (state) {
      case RUNNING, COMPENSATING -> " in the end";
      case PARKED, ABANDONED -> "";
      case COMPLETED -> {
        StringJoiner missing = new StringJoiner(", ", ", but not ", "").setEmptyValue("");
        if (!read.reserved(order)) {
          missing.add("reserved");
        }
        if (!read.paid(order)) {
          missing.add("paid");
        }
        if (!read.shipped(order)) {
          missing.add("shipped");
        }
        yield missing.toString();
      }
      case COMPENSATED -> {
        StringJoiner left = new StringJoiner(", ", ", but still ", "").setEmptyValue("");
        if (read.reserved(order)) {
          left.add("reserved");
        }
        if (read.paid(order)) {
          left.add("paid");
        }
        if (read.shipped(order)) {
          left.add("shipped");
        }
        yield left.toString();
      }
    };
  }
}
