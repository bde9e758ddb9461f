package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parsed history of the order workloads.
 *
 * @param attempts the placements of each order, including retries, in invocation order
 * @param reads the successful reads, in completion order
 */
record OrdersHistory(Map<String, List<Placement>> attempts, List<ShopRead> reads) {

  static OrdersHistory of(History history) {
    Map<String, List<Placement>> attempts = new LinkedHashMap<>();
    history.calls("place").stream()
        .map(Placement::of)
        .forEach(p -> attempts.computeIfAbsent(p.order(), any -> new ArrayList<>()).add(p));
    List<ShopRead> reads =
        history.calls("read-shop").stream()
            .filter(Values::ok)
            .map(ShopRead::of)
            .sorted(Comparator.comparingLong(ShopRead::endIndex))
            .toList();
    return new OrdersHistory(attempts, reads);
  }

  /** Checks the last read. */
  @FunctionalInterface
  interface Look {
    Finding at(ShopRead last);
  }

  /**
   * @param evidence one line per violation
   * @param held the detail if there is none
   * @param open the detail if the check cannot decide yet
   */
  record Finding(List<String> evidence, String held, Optional<String> open) {}

  /** The acknowledged placements, in order of invocation. */
  List<Placement> acknowledged() {
    return attempts.values().stream()
        .flatMap(List::stream)
        .filter(Placement::acknowledged)
        .sorted(Comparator.comparingLong(p -> p.call().invocation().index()))
        .toList();
  }

  /**
   * Returns the verdict on the last read. Unknown if there is no read or no acknowledged order, or
   * if an acknowledgement came after the read was invoked.
   */
  CheckResult checked(String name, Look look) {
    if (reads.isEmpty()) {
      return CheckResult.unknown(name, "nothing to check: the shop was never read");
    }
    ShopRead last = reads.getLast();
    Finding finding = look.at(last);
    if (!finding.evidence().isEmpty()) {
      return CheckResult.broken(
          name,
          "%d of %d orders: %s"
              .formatted(finding.evidence().size(), attempts.size(), finding.evidence().getFirst()),
          finding.evidence());
    }
    List<Placement> acknowledged = acknowledged();
    if (acknowledged.isEmpty()) {
      return CheckResult.unknown(name, "nothing to check: no order was acknowledged");
    }
    long late = acknowledged.stream().filter(p -> !p.call().endedBefore(last.call())).count();
    if (late > 0) {
      return CheckResult.unknown(
          name,
          "%d acknowledged after the last read was invoked: read again at the end".formatted(late));
    }
    return finding
        .open()
        .map(open -> CheckResult.unknown(name, open))
        .orElseGet(() -> CheckResult.holds(name, finding.held()));
  }
}
