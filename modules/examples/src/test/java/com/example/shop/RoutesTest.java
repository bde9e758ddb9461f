package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the requests of this project's README to one node. */
@Tag("cluster")
class RoutesTest {
  private final HttpClient client = HttpClient.newHttpClient();
  private int port;

  @Test
  void shopServesEveryKindOfOrder(@TempDir Path data) throws IOException {
    port = freePort();
    int management = freePort();
    var settings =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.voters", List.of("127.0.0.1"),
                "troupe.data-directory", data.toString(),
                "shop.http-port", port,
                "pekko.management.http.port", management,
                "pekko.remote.artery.canonical.port", freePort()));
    var config = ConfigFactory.load(settings.withFallback(ConfigFactory.defaultApplication()));
    var system = ActorSystem.create(Behaviors.empty(), "shop", config);
    try {
      Main.start(system, system.log());
      placeOrders();
      port = management;
      await("/troupe/sagas", it -> it.contains("return:o1"));
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private void placeOrders() {
    assertEquals("COMPLETED", order("o1", 3));
    assertEquals("COMPLETED", order("o1", 3));
    assertEquals("COMPENSATED charge was refused: ada has too little credit", order("o2", 8));
    assertEquals("97", send("GET", "/stock/anvil"));
    await("/revenue", "300"::equals);

    send("PUT", "/wholesale/w1?customer=ada&item=rope&quantity=30");
    await("/wholesale/w1", it -> it.startsWith("RUNNING waits"));
    assertEquals("ACCEPTED", send("POST", "/wholesale/w1/approve"));
    await("/wholesale/w1", it -> it.startsWith("COMPLETED payment-"));

    send("PUT", "/baskets/b1?customer=ada&item=tent&item=rope");
    assertEquals("ACCEPTED", send("POST", "/baskets/b1/confirm"));
    await("/baskets/b1", "COMPLETED"::equals);
    assertEquals("99", send("GET", "/stock/tent"));

    send("PUT", "/subscriptions/s1?start=2100-01-01");
    await("/subscriptions/s1", it -> it.contains("until 2100-01-15"));
    assertEquals("ACCEPTED", send("DELETE", "/subscriptions/s1"));
    await("/subscriptions/s1", "COMPLETED"::equals);

    assertEquals("COMPLETED", send("PUT", "/returns/o1"));
  }

  private String order(String id, int quantity) {
    return send("PUT", "/orders/%s?customer=ada&item=anvil&quantity=%d".formatted(id, quantity));
  }

  private void await(String path, Predicate<String> isExpected) {
    retry(() -> send("GET", path), isExpected);
  }

  /** Repeats a request until it succeeds. */
  private String send(String method, String path) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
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
        .pollDelay(Duration.ZERO)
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
