package com.example.soak;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * Charges, refunds, ships and mails, once per idempotency key. It is slow, sometimes slower than
 * its client's timeout, and sometimes fails after the effect. It refuses to ship every tenth order.
 */
final class Provider implements AutoCloseable {
  static final String REFUSED = "refused";

  private final HttpServer server;
  private final Random random = new Random(1);
  private final Set<String> keys = new HashSet<>();
  private final Map<Integer, List<String>> ledger = new HashMap<>();

  Provider(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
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
    try {
      Thread.sleep(random.nextInt(500) == 0 ? 20_000 : random.nextInt(600));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    apply(path[1], order, key);
    Http.reply(exchange, random.nextInt(30) == 0 ? 500 : 200, "");
  }

  private synchronized void apply(String operation, int order, String key) {
    if (keys.add(key)) {
      ledger.computeIfAbsent(order, any -> new ArrayList<>()).add(operation);
    }
  }

  /** Describes each of the orders 1 to this one that lacks an effect, or has a wrong one. */
  synchronized List<String> mismatches(int lastOrder) {
    return IntStream.rangeClosed(1, lastOrder)
        .filter(it -> !expected(it).equals(ledger.get(it)))
        .mapToObj(it -> "order %d has %s".formatted(it, ledger.getOrDefault(it, List.of())))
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
