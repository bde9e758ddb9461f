package dev.troupe.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DiscardedResponsesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ActorTestKit KIT = ActorTestKit.create();

  private static final class Download extends ByteArrayInputStream {
    volatile boolean isClosed;

    Download() {
      super(new byte[0]);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  private final Download download = new Download();
  private final CompletableFuture<InputStream> late = new CompletableFuture<>();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static <T> CompletableFuture<T> call(Duration timeout, Guard.Call<T> call) {
    return Resilience.get(KIT.system()).call("files", timeout, call).toCompletableFuture();
  }

  @Tag("slow")
  @Test
  void errorPageIsNotLeftInAStreamThatNobodyReads() throws IOException {
    var requests = new AtomicInteger();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(requests.getAndIncrement() == 0 ? 503 : 200, 40_000);
            exchange.getResponseBody().write(new byte[40_000]);
          }
        });
    server.start();
    var client = HttpClient.newHttpClient();
    var request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + server.getAddress().getPort()))
            .build();
    try {
      var streamed = HttpCall.of(KIT.system(), client, request, BodyHandlers.ofInputStream());
      try (InputStream body = call(TIMEOUT, streamed).join().body()) {
        assertThat(body.readAllBytes()).hasSize(40_000);
      }

      // Closing waits for every response that is still open.
      assertThat(CompletableFuture.runAsync(client::close)).succeedsWithin(Duration.ofSeconds(10));
    } finally {
      client.shutdownNow();
      server.stop(0);
    }
  }

  @Test
  void streamThatArrivesAfterTheTimeoutIsClosed() {
    var limiter = new TimeLimiter(KIT.system(), Duration.ofMillis(1), 0);
    var result = limiter.call(Deadline.in(KIT.system(), TIMEOUT), deadline -> late);
    assertThat(result).failsWithin(TIMEOUT);

    late.complete(download);

    assertThat(download.isClosed).isTrue();
  }

  @Test
  void streamThatArrivesAfterCancellationIsClosed() {
    call(TIMEOUT, deadline -> late).cancel(false);

    late.complete(download);

    assertThat(download.isClosed).isTrue();
  }
}
