package dev.troupe.scenarios.sagas.checkers;

import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.History;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The parsed history of the order workloads.
 *
 * @param attempts the placements of each order, including retries, in invocation order
 * @param reads the successful reads, in completion order
 */
record OrdersHistory(Map<String, List<Placement>> attempts, List<ShopRead> reads) {

  static OrdersHistory of(History history) {
    var placements = history.calls("place").stream().map(Placement::of).toList();
    var reads = Values.byCompletion(history, "read-shop").map(ShopRead::of).toList();
    return new OrdersHistory(Values.grouped(placements, Placement::order), reads);
  }

  /** The acknowledged placements, in order of invocation. */
  List<Placement> acknowledged() {
    return attempts.values().stream()
        .flatMap(List::stream)
        .filter(Placement::acknowledged)
        .sorted(Comparator.comparingLong(p -> p.call().invocation().index()))
        .toList();
  }
}
