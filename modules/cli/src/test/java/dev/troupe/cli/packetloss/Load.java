package dev.troupe.cli.packetloss;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Places orders at the nodes in turn, and retries each until it has an outcome. Times are seconds.
 */
final class Load {

  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  private static final double MAX_HEALTHY_LATENCY = 2;

  private record Pending(double lateAfter, String lastResponse) {}

  private final List<ShopNode> nodes;
  private final Map<Order, Pending> pending = new ConcurrentHashMap<>();
  private final Map<Order, Boolean> completed = new ConcurrentHashMap<>();
  private final NavigableSet<Double> sales = new ConcurrentSkipListSet<>();
  private final NavigableSet<Double> failures = new ConcurrentSkipListSet<>();
  private int placed;

  Load(List<ShopNode> nodes) {
    this.nodes = nodes;
  }

  static double now() {
    return System.nanoTime() / 1e9;
  }

  /** Places an order in the background, and returns when the next one is due. */
  void placeNext() throws InterruptedException {
    var order = new Order(placed++);
    pending.put(order, new Pending(now() + MAX_HEALTHY_LATENCY, "no response"));
    Thread.startVirtualThread(() -> place(order));
    Thread.sleep(INTERVAL);
  }

  private void place(Order order) {
    try {
      for (int turn = order.number(); !attempt(order, nodes.get(turn % nodes.size())); turn++) {
        Thread.sleep(RETRY_DELAY);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean attempt(Order order, ShopNode node) throws InterruptedException {
    String response;
    try {
      response = node.request("PUT", order.path());
    } catch (IOException e) {
      response = node + ": " + e;
    }
    boolean isCompleted = response.startsWith("COMPLETED");
    if (!isCompleted && !response.startsWith("COMPENSATED")) {
      failures.add(now());
      pending.put(order, new Pending(now(), response));
      return false;
    }
    if (isCompleted) {
      sales.add(now());
    }
    completed.put(order, isCompleted);
    pending.remove(order);
    return true;
  }

  /** Returns whether orders complete, and none is slow or being retried. */
  boolean isHealthy() {
    return sales.higher(now() - MAX_HEALTHY_LATENCY) != null
        && pending.values().stream().allMatch(it -> now() < it.lateAfter);
  }

  /** Describes the orders that have no outcome yet. */
  List<String> unfinished() {
    return pending.entrySet().stream()
        .map(it -> it.getKey().id() + " has no outcome: " + it.getValue().lastResponse)
        .toList();
  }

  /** Returns for each finished order whether it was completed or compensated. */
  Map<Order, Boolean> outcomes() {
    return Map.copyOf(completed);
  }

  /** Returns the longest time without a completed order. */
  double outageSince(double start) {
    double longest = 0;
    double previous = start;
    for (double sale : sales.tailSet(start)) {
      longest = Math.max(longest, sale - previous);
      previous = sale;
    }
    return longest;
  }

  int failuresSince(double start) {
    return failures.tailSet(start).size();
  }

  double timeToFirstSale(double start) {
    return sales.tailSet(start).first() - start;
  }
}
