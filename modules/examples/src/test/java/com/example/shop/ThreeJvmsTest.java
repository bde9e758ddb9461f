package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's "Getting started" on three real JVMs. */
@Tag("cluster")
class ThreeJvmsTest {

  private final HttpClient client = HttpClient.newHttpClient();
  private int port;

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

      cluster.kill("127.0.0.1");

      assertEquals("COMPLETED", order(2, "o3", 4));
      assertEquals("93", send(3, "GET", "/stock/anvil"));
      retry(() -> send(1, "GET", "/revenue"), "700"::equals); // restarted, with a rebuilt view

      retry(() -> send(3, "GET", "/wholesale/w1"), it -> it.startsWith("RUNNING waits"));
      assertEquals("ACCEPTED", send(2, "POST", "/wholesale/w1/approve"));
      retry(() -> send(3, "GET", "/wholesale/w1"), it -> it.startsWith("COMPLETED payment-"));

      assertEquals("COMPLETED", send(2, "PUT", "/returns/o1"));
      port = management;
      retry(() -> send(3, "GET", "/troupe/sagas"), it -> it.contains("return:o1"));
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
    return Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(attempt, isDone);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
