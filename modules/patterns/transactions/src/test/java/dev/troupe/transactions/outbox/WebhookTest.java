package dev.troupe.transactions.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.retry.RetryAfter;
import dev.troupe.transactions.outbox.Receipt.Refused;
import dev.troupe.transactions.outbox.Receipt.Taken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The requests that a local HTTP endpoint receives, and the meaning of its responses. */
class WebhookTest {

  private static final Message MESSAGE = new Message("order|17", 3, "{\"a\":1}", Instant.EPOCH);
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final List<String> REQUESTS = Collections.synchronizedList(new ArrayList<>());

  private static ActorTestKit kit;
  private static HttpServer server;

  @BeforeAll
  static void start() throws IOException {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(ConfigFactory.load()));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        asked -> {
          String path = asked.getRequestURI().getPath().substring(1);
          var headers = asked.getRequestHeaders();
          REQUESTS.add(
              String.join(
                  " ",
                  asked.getRequestMethod(),
                  headers.getFirst("Idempotency-Key"),
                  headers.getFirst("Content-Type"),
                  headers.getFirst("Authorization"),
                  new String(asked.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
          asked.getResponseHeaders().set("Location", "/200");
          asked.getResponseHeaders().set("Retry-After", "7");
          asked.sendResponseHeaders(Integer.parseInt(path), -1);
          asked.close();
        });
    server.start();
  }

  @AfterAll
  static void stop() {
    server.stop(0);
    kit.shutdownTestKit();
  }

  private static CompletableFuture<Receipt> send(Message message, int status) {
    var request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:%d/%d".formatted(server.getAddress().getPort(), status)))
            .header("Authorization", "Bearer of-this-test")
            .build();
    return Sink.webhook(kit.system(), CLIENT, request)
        .send(message, Deadline.in(kit.system(), Duration.ofSeconds(10)))
        .toCompletableFuture();
  }

  @Test
  void requestCarriesAnIdempotencyKey() {
    REQUESTS.clear();
    assertThat(send(MESSAGE, 200).join()).isEqualTo(new Taken());
    assertThat(send(new Message("a\"b\\c%é\n", 1, "", Instant.EPOCH), 204).join())
        .isEqualTo(new Taken());
    assertThat(REQUESTS)
        .containsExactly(
            "POST \"order|17/3/0\" application/json Bearer of-this-test {\"a\":1}",
            "POST \"a\\\"b\\\\c%25%C3%A9%0A/1/0\" application/json Bearer of-this-test ");
  }

  @Test
  void onlyClientErrorsAreFinal() {
    for (int status : List.of(400, 401, 404, 410, 422)) {
      assertThat(send(MESSAGE, status).join()).asString().contains("answered " + status);
      assertThat(send(MESSAGE, status).join()).isInstanceOf(Refused.class);
    }
    for (int status : List.of(302, 307, 408, 409, 425, 429, 500, 501, 503)) {
      assertThatThrownBy(send(MESSAGE, status)::join).hasMessageContaining("answered " + status);
    }
  }

  @Test
  void failureCarriesRetryAfter() {
    for (int status : List.of(429, 503)) {
      var failure = send(MESSAGE, status).handle((receipt, e) -> Guard.cause(e)).join();
      assertThat(((RetryAfter) failure).retryAfter()).isEqualTo(Duration.ofSeconds(7));
    }
  }

  @Test
  void eventsOfALostJournalAndPartsOfASplitEventHaveDifferentKeys() {
    REQUESTS.clear();
    send(new Message("order|17", 3, "", Instant.ofEpochMilli(1_234)), 200).join();
    send(new QueuedMessage("order|17", 3, "", Instant.ofEpochMilli(1_234), 1).published(), 200)
        .join();
    send(new Message("order|17", 3, "", Instant.ofEpochMilli(5_678)), 200).join();

    assertThat(REQUESTS)
        .extracting(request -> request.split("\"")[1])
        .containsExactly("order|17/3/1234", "order|17#part-1/3/1234", "order|17/3/5678");
  }

  @Test
  void messageFromBeforeTheUpgradeHasTheKeyOfTheFirstRelease() {
    REQUESTS.clear();
    var uri = URI.create("http://127.0.0.1:%d/200".formatted(server.getAddress().getPort()));
    var webhook = Sink.webhook(kit.system(), CLIENT, HttpRequest.newBuilder(uri).build());
    ((UpgradeAwareSink) webhook)
        .former()
        .send(MESSAGE, Deadline.in(kit.system(), Duration.ofSeconds(10)))
        .toCompletableFuture()
        .join();

    assertThat(REQUESTS).singleElement().asString().startsWith("POST \"order|17/3\"");
  }

  @Test
  void applicationCanChooseTheIdempotencyKey() {
    REQUESTS.clear();
    var uri = URI.create("http://127.0.0.1:%d/200".formatted(server.getAddress().getPort()));
    Sink.webhook(kit.system(), CLIENT, HttpRequest.newBuilder(uri).build(), it -> "" + it.id())
        .send(MESSAGE, Deadline.in(kit.system(), Duration.ofSeconds(10)))
        .toCompletableFuture()
        .join();

    assertThat(REQUESTS).singleElement().asString().startsWith("POST \"order|17/3\"");
  }

  @Test
  void redirectsThatWouldLoseTheMessageAreNotFollowed() {
    var client = HttpClient.newBuilder().followRedirects(Redirect.NORMAL).build();
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1/")).build();
    assertThatThrownBy(() -> Sink.webhook(kit.system(), client, request))
        .hasMessageContaining("followRedirects(NEVER)");
  }

  @Test
  void reasonNamesTheServerButNotThePath() {
    for (int status : List.of(404, 429, 500)) {
      assertThat(send(MESSAGE, status).handle((receipt, failure) -> "" + receipt + failure).join())
          .contains(
              "http://127.0.0.1:%d answered %d".formatted(server.getAddress().getPort(), status));
    }
  }
}
