package dev.troupe.cli.packetloss;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The shop's state, to be compared with the outcomes that it has acknowledged.
 *
 * @param stock by item
 * @param revenueCents by node
 * @param receipts the ids of the orders with at least one receipt
 */
record Audit(Map<String, Long> stock, Map<String, Long> revenueCents, Set<String> receipts) {

  private static final long INITIAL_STOCK = 100;
  private static final long PRICE_CENTS = 100;
  private static final long CREDIT_CENTS = 1000;

  static Audit read(List<ShopNode> nodes, Collection<Order> orders)
      throws IOException, InterruptedException {
    var audit = new Audit(new TreeMap<>(), new TreeMap<>(), new HashSet<>());
    for (String item : orders.stream().map(Order::customer).distinct().toList()) {
      ShopNode node = nodes.get(audit.stock.size() % nodes.size());
      audit.stock.put(item, Long.valueOf(node.request("GET", "/stock/" + item)));
    }
    for (ShopNode node : nodes) {
      audit.revenueCents.put(node.toString(), Long.valueOf(node.request("GET", "/revenue")));
      audit.receipts.addAll(node.receipts());
    }
    return audit;
  }

  /** Returns the discrepancies, given for each order whether it was completed or compensated. */
  List<String> problems(Map<Order, Boolean> completed) {
    List<String> problems = new ArrayList<>();
    Map<String, Long> sold = new TreeMap<>();
    completed.forEach(
        (order, isCompleted) -> {
          sold.merge(order.customer(), isCompleted ? order.quantity() : 0L, Long::sum);
          if (isCompleted != receipts.contains(order.id())) {
            problems.add(
                order.id()
                    + (isCompleted ? " has no receipt" : " was compensated, but has a receipt"));
          }
        });
    long total = PRICE_CENTS * sold.values().stream().mapToLong(it -> it).sum();
    revenueCents.forEach(
        (node, cents) -> {
          if (cents != total) {
            problems.add(
                "the revenue on %s is %d cents instead of %d".formatted(node, cents, total));
          }
        });
    sold.forEach(
        (name, quantity) -> {
          long expected = INITIAL_STOCK - quantity;
          if (stock.get(name) != expected) {
            problems.add(
                "the stock of %s is %d instead of %d".formatted(name, stock.get(name), expected));
          }
          if (quantity * PRICE_CENTS > CREDIT_CENTS) {
            problems.add(name + " has exceeded the credit limit");
          }
        });
    return problems;
  }
}
