package com.example.soak;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;

/**
 * Charges, refunds, ships and mails, once per idempotency key. It is slow, sometimes slower than
 * its client's timeout, and sometimes fails after the effect. It refuses to ship every tenth order.
 */
final class Provider implements AutoCloseable {
  static final String REFUSED = "refused";

  private static final Duration TIME_TO_FINISH = Duration.ofMinutes(3);

  private final HttpServer server;
  private final Random random = new Random(1);
  private final Set<String> keys = new HashSet<>();
  private final Map<Integer, List<String>> ledger = new HashMap<>();
  private final Map<Integer, Long> decidedAt = new HashMap<>();

  Provider(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1024);
    server.createContext("/", this::serve);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  private static boolean isRefused(int order) {
    return order % 10 == 0;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    String key = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    int order = Integer.parseInt(path[2]);
    if (path[1].equals("ship") && isRefused(order)) {
      Http.reply(exchange, 200, REFUSED);
      return;
    }
    if (!Bursts.includes(order)) {
      delay();
    }
    apply(path[1], order, key);
    Http.reply(exchange, random.nextInt(30) == 0 ? 500 : 200, "");
  }

  private void delay() {
    try {
      Thread.sleep(random.nextInt(500) == 0 ? 20_000 : random.nextInt(600));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void apply(String operation, int order, String key) {
    if (keys.add(key)) {
      ledger.computeIfAbsent(order, any -> new ArrayList<>()).add(operation);
      if (operation.equals("ship") || operation.equals("refund")) {
        decidedAt.put(order, System.nanoTime());
      }
    }
  }

  /** Returns when these finished orders were shipped or refunded, in ascending nanoseconds. */
  synchronized List<Long> decisionTimes(List<Integer> orders) {
    return orders.stream().map(decidedAt::get).sorted().toList();
  }

  synchronized List<Integer> withEffects(List<Integer> orders) {
    return orders.stream().filter(ledger::containsKey).toList();
  }

  /** Waits until each order has exactly its effects, and throws if that takes too long. */
  void awaitEffects(List<Integer> orders) throws InterruptedException {
    long deadline = System.nanoTime() + TIME_TO_FINISH.toNanos();
    for (var wrong = mismatches(orders); !wrong.isEmpty(); wrong = mismatches(orders)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            "%d orders are wrong: %s".formatted(wrong.size(), wrong.stream().limit(10).toList()));
      }
      Thread.sleep(1000);
    }
  }

  /** Describes each of the orders that lacks an effect, or has a wrong one. */
  synchronized List<String> mismatches(List<Integer> orders) {
    return orders.stream()
        .filter(it -> !expected(it).equals(ledger.get(it)))
        .map(it -> "order %d has %s".formatted(it, ledger.getOrDefault(it, List.of())))
        .toList();
  }

  private static List<String> expected(int order) {
    return isRefused(order) ? List.of("charge", "refund") : List.of("charge", "ship", "mail");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
