package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's "Getting started" on three real JVMs. */
@Tag("cluster")
class ThreeJvmsTest {

  private static final int BURST = 1_000;

  private final HttpClient client = HttpClient.newHttpClient();
  private int port;

  @BeforeEach
  void skipWithoutTheNodesAddresses() throws IOException {
    for (String host : LocalCluster.HOSTS) {
      try {
        new ServerSocket(0, 1, InetAddress.getByName(host)).close();
      } catch (BindException missing) {
        abort("This system lacks %1$s. On macOS: sudo ifconfig lo0 alias %1$s".formatted(host));
      }
    }
  }

  @Test
  void shopKeepsServingWhenANodeIsKilled(@TempDir Path data) throws Exception {
    port = freePort();
    int management = freePort();
    var ports =
        List.of(
            "-Dpekko.management.http.port=" + management,
            "-Dshop.http-port=" + port,
            "-Dpekko.remote.artery.canonical.port=" + freePort());
    try (var cluster = new LocalCluster(data, ports)) {
      assertEquals("COMPLETED", order(1, "o1", 3));
      assertEquals("COMPLETED", order(2, "o1", 3));
      assertEquals("COMPENSATED charge was refused: ada has too little credit", order(2, "o2", 8));
      assertEquals("97", send(3, "GET", "/stock/anvil"));

      send(1, "PUT", "/wholesale/w1?customer=ada&item=rope&quantity=30");

      send(1, "PUT", "/baskets/b1?customer=ada&item=tent&item=rope");
      send(1, "PUT", "/subscriptions/s1?start=2100-01-01");

      cluster.kill("127.0.0.1");

      assertEquals("COMPLETED", order(2, "o3", 4));
      assertEquals("93", send(3, "GET", "/stock/anvil"));
      retry(() -> send(1, "GET", "/revenue"), "700"::equals); // restarted, with a rebuilt view

      retry(() -> send(3, "GET", "/wholesale/w1"), it -> it.startsWith("RUNNING waits"));
      assertEquals("ACCEPTED", send(2, "POST", "/wholesale/w1/approve"));
      retry(() -> send(3, "GET", "/wholesale/w1"), it -> it.startsWith("COMPLETED payment-"));

      assertEquals("ACCEPTED", send(2, "POST", "/baskets/b1/confirm"));
      retry(() -> send(3, "GET", "/baskets/b1"), "COMPLETED"::equals);
      assertEquals("99", send(3, "GET", "/stock/tent"));
      retry(() -> send(3, "GET", "/subscriptions/s1"), it -> it.contains("until 2100-01-15"));
      assertEquals("ACCEPTED", send(2, "DELETE", "/subscriptions/s1"));
      retry(() -> send(3, "GET", "/subscriptions/s1"), "COMPLETED"::equals);

      assertEquals("COMPLETED", send(2, "PUT", "/returns/o1"));
      port = management;
      retry(() -> send(3, "GET", "/troupe/sagas"), it -> it.contains("return:o1"));
    }
  }

  /** {@code -Dshop.slowest=PT5M} adds calls that outlast their timeouts and their nodes. */
  @Test
  void ledgerIsCleanAfterABurstAndARollingRestart(@TempDir Path data) throws Exception {
    port = freePort();
    var slowest = Duration.parse(System.getProperty("shop.slowest", "PT10S"));
    try (var provider = new SlowProvider(slowest);
        var cluster =
            new LocalCluster(
                data,
                List.of(
                    "-Dpekko.management.http.port=" + freePort(),
                    "-Dshop.http-port=" + port,
                    "-Dshop.provider-url=" + provider.url(),
                    "-Dpekko.remote.artery.canonical.port=" + freePort()))) {
      IntStream.rangeClosed(1, 3).forEach(node -> send(node, "GET", "/stock/anvil"));
      try (var clients = Executors.newFixedThreadPool(50)) {
        IntStream.range(0, BURST).forEach(i -> clients.execute(() -> placeAndDeny(i)));
      }
      for (int node = 1; node <= 3; node++) {
        System.out.printf("Restarting node %d after %s requests%n", node, provider.requests);
        cluster.stop("127.0.0." + node);
        send(node, "GET", "/stock/anvil");
      }

      var paid = new TreeMap<String, Long>();
      for (int i = 0; i < BURST; i++) {
        String path = "/wholesale/w" + i;
        String[] outcome =
            retry(
                    slowest.plusMinutes(2),
                    () -> send(1, "GET", path),
                    it -> it.matches("(COMPLETED|COMPENSATED) .*"))
                .split(" ", 2);
        long cents = 100L * quantity(i);
        boolean isSold = cents <= 2000 && cents != SlowProvider.DECLINED_CENTS;
        assertEquals(isSold ? "COMPLETED" : "COMPENSATED", outcome[0], path);
        if (isSold) {
          paid.put(outcome[1], cents);
        }
      }
      System.out.printf("%s requests with %d keys%n", provider.requests, provider.keys());
      assertEquals(paid, provider.ledger);
      assertEquals(BURST + BURST / 5, provider.keys(), "charges and refunds");
    }
  }

  /** One order in five needs an approval, and one in 25 is declined. */
  private static int quantity(int order) {
    return 1 + order % 25;
  }

  private void placeAndDeny(int order) {
    String path = "/wholesale/w" + order;
    send(
        1 + order % 3,
        "PUT",
        "%s?customer=ada&item=i%d&quantity=%d".formatted(path, order, quantity(order)));
    if (quantity(order) > 20) {
      send(1 + order % 3, "POST", path + "/deny");
    }
  }

  private String order(int node, String id, int quantity) {
    return send(
        node, "PUT", "/orders/%s?customer=ada&item=anvil&quantity=%d".formatted(id, quantity));
  }

  /** Repeats a request until it succeeds. */
  private String send(int node, String method, String path) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.%d:%d%s".formatted(node, port, path)))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return retry(
            () -> client.send(request, HttpResponse.BodyHandlers.ofString()),
            response -> response.statusCode() == 200)
        .body()
        .strip();
  }

  private static <T> T retry(Callable<T> attempt, Predicate<T> isDone) {
    return retry(Duration.ofMinutes(2), attempt, isDone);
  }

  private static <T> T retry(Duration timeout, Callable<T> attempt, Predicate<T> isDone) {
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(timeout)
        .ignoreExceptions()
        .until(attempt, isDone);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
