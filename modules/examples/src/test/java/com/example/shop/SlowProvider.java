package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A payment provider with limited capacity and its own ledger. It performs each key once, even if
 * its client is gone, and refunds only by the id of a payment.
 */
final class SlowProvider implements AutoCloseable {
  static final long DECLINED_CENTS = 1300;
  private static final int CAPACITY = 30;

  private record Response(int status, String body) {}

  /** The cents of each payment that was not refunded. */
  private final Map<String, Long> ledger = new ConcurrentHashMap<>();

  private final AtomicInteger payments = new AtomicInteger();
  private final Map<String, Future<Response>> byKey = new ConcurrentHashMap<>();
  private final ExecutorService workers = Executors.newFixedThreadPool(CAPACITY);
  private final Random random = new Random(1);
  private final Duration slowest;
  private final HttpServer server;

  SlowProvider(Duration slowest) throws IOException {
    this.slowest = slowest;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::serve);
    server.createContext("/ledger", this::list);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:%d/".formatted(server.getAddress().getPort());
  }

  /** Responds with the number of keys, and a line such as {@code payment-7=900} per payment. */
  private void list(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write((byKey.size() + "\n").getBytes(UTF_8));
      for (var entry : ledger.entrySet()) {
        exchange.getResponseBody().write((entry + "\n").getBytes(UTF_8));
      }
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      String[] form = new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("=", 2);
      var response =
          byKey.computeIfAbsent(key, any -> workers.submit(() -> perform(form[0], form[1]))).get();
      exchange.sendResponseHeaders(response.status(), 0);
      exchange.getResponseBody().write(response.body().getBytes(UTF_8));
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException(e);
    }
  }

  private Response perform(String field, String value) throws InterruptedException {
    Thread.sleep(latency());
    if (!field.equals("cents")) {
      ledger.remove(value);
      return new Response(200, "refunded");
    } else if (Long.parseLong(value) == DECLINED_CENTS) {
      return new Response(402, "declined");
    }
    String payment = "payment-" + payments.incrementAndGet();
    ledger.put(payment, Long.parseLong(value));
    return new Response(200, payment);
  }

  /** One request in 200 is the slowest, and the others take 1 ms to 5 s. */
  private Duration latency() {
    return random.nextInt(200) == 0 ? slowest : Duration.ofMillis(random.nextLong(1, 5_000));
  }

  @Override
  public void close() {
    server.stop(0);
    workers.shutdownNow();
  }
}
