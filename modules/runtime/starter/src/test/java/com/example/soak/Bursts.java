package com.example.soak;

import com.example.soak.Offer.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Offers ten times the capacity, on top of the steady load. A burst has a fixed number of orders
 * instead of a fixed duration. It therefore leaves about as much retained data on a busy machine as
 * on an idle one, and the thirds stay comparable.
 */
final class Bursts {
  private static final int STEADY_RATE = Soak.ORDERS_PER_SECOND;
  private static final int FACTOR = 10;
  private static final int MIN_FACTOR = 9;
  private static final int BURST_ORDERS = 30_000;

  /** Enough to saturate the nodes, and few enough for their limits. */
  private static final int MEASURED_ORDERS = 2_400;

  private static final int ORDERS_AFTERWARDS = 60;

  private final Provider provider;
  private final Nodes nodes;
  private final Consumer<String> report;
  private final List<Integer> started = new ArrayList<>();
  private final List<Integer> rejected = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private int lowestOrder;

  Bursts(Provider provider, Nodes nodes, Consumer<String> report) {
    this.provider = provider;
    this.nodes = nodes;
    this.report = report;
  }

  /**
   * Returns whether the order is one of this class. Neither the provider nor a release delays
   * those, so the capacity is the cluster's, and the same in both releases.
   */
  static boolean includes(int order) {
    return order < 0;
  }

  /** Measures the capacity, offers a burst, and returns when its orders have all their effects. */
  void runOne() throws IOException, InterruptedException {
    long began = System.nanoTime();
    int capacity = finish(offer(MEASURED_ORDERS, Integer.MAX_VALUE), began) + STEADY_RATE;

    began = System.nanoTime();
    Offer burst = offer(BURST_ORDERS, FACTOR * capacity);
    double factor = burst.perSecond() / capacity;
    report.accept(
        "burst of %.1f times the capacity of %d/s: %s".formatted(factor, capacity, burst));
    check(factor >= MIN_FACTOR, "a burst had only %.1f times the capacity".formatted(factor));
    check(!burst.orders(Reply.REJECTED).isEmpty(), "a burst has not overloaded the cluster");
    report.accept("the accepted orders have finished, at %d/s".formatted(finish(burst, began)));

    Offer afterwards = offer(ORDERS_AFTERWARDS, STEADY_RATE);
    check(
        afterwards.orders(Reply.ACCEPTED).size() == ORDERS_AFTERWARDS,
        "the cluster has not recovered from a burst: " + afterwards);
    provider.awaitEffects(started);
  }

  /** Checks the ledger again, for late effects, and returns the failures of all bursts. */
  List<String> audit() throws InterruptedException {
    provider.awaitEffects(started);
    List<Integer> wrong = provider.withEffects(rejected);
    report.accept(
        "bursts: each of the %d started orders has exactly its effects; %d of the %d rejected have any"
            .formatted(started.size(), wrong.size(), rejected.size()));
    check(wrong.isEmpty(), "rejected orders had an effect: " + wrong.stream().limit(10).toList());
    return List.copyOf(failures);
  }

  /** Divides the orders among the nodes. A start with an unknown outcome is then repeated. */
  private Offer offer(int count, int perSecond) throws IOException, InterruptedException {
    int shares = Nodes.ALL.size();
    var all = new Offer(Duration.ZERO, Map.of());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var offers = new ArrayList<Future<Offer>>();
      for (int node : Nodes.ALL) {
        lowestOrder -= count / shares;
        int first = lowestOrder;
        offers.add(
            threads.submit(() -> nodes.offer(node, first, count / shares, perSecond / shares)));
      }
      for (Future<Offer> offer : offers) {
        all = all.plus(offer.get());
      }
    } catch (ExecutionException e) {
      throw new IOException("a node has failed during a burst", e);
    }
    all.replies().forEach((order, it) -> (it == Reply.REJECTED ? rejected : started).add(order));
    all.orders(Reply.UNKNOWN).forEach(nodes::place);
    return all;
  }

  /**
   * Awaits all effects, and returns how many orders per second were shipped or refunded. The rate
   * omits the last tenth, which waits for retries and does not keep the nodes busy.
   */
  private int finish(Offer offer, long began) throws InterruptedException {
    List<Integer> accepted = offer.orders(Reply.ACCEPTED);
    if (accepted.isEmpty()) {
      throw new IllegalStateException("the cluster accepts no orders: " + offer);
    }
    provider.awaitEffects(started);
    int most = accepted.size() * 9 / 10;
    return (int) (most * 1_000_000_000L / (provider.decisionTimes(accepted).get(most) - began));
  }

  /** The soak continues after a failure, so that one run shows the results of all its checks. */
  private void check(boolean holds, String failure) {
    if (!holds) {
      report.accept("FAILED: " + failure);
      failures.add(failure);
    }
  }
}
