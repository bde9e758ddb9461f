package dev.troupe.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.access.Tokens;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stream resumes without missing a change, or reports that it cannot. */
class ChangeStreamTest {

  /** A write of two keys at a time; those up to 5 are forgotten, and there are none after 8. */
  private static Response changes(long after) {
    if (after == QUIET) {
      return Response.of(200, "events", List.of(), "up_to", 151);
    }
    if (after < 5) {
      return Response.error(409, "forgotten");
    }
    return after < 8
        ? Response.of(
            200, "events", List.of(Map.of("key", "a"), Map.of("key", "b")), "up_to", after + 1)
        : Response.error(409, "the end");
  }

  private static final long QUIET = 100;
  private static final long COMPACTED_LATER = 200;
  private static final long WAITS = 300;
  private static final CompletableFuture<Response> NEXT_WRITE = new CompletableFuture<>();

  private static CompletionStage<Response> watch(long after) {
    if (after == COMPACTED_LATER) {
      return new CompletableFuture<Response>()
          .completeOnTimeout(changes(0), 20, TimeUnit.MILLISECONDS);
    }
    return after == WAITS ? NEXT_WRITE : CompletableFuture.completedFuture(changes(after));
  }

  private static ActorTestKit kit;
  private static ServerBinding server;
  private static HttpClient client;

  @BeforeAll
  static void start() throws Exception {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseResources("troupe-node.conf")
                .getConfig("pekko.http")
                .atPath("pekko.http")
                .withValue("pekko.http.server.max-connections", ConfigValueFactory.fromAnyRef(5)));
    List<Endpoint<String>> rows =
        List.of(
            Endpoint.get(
                Object.class,
                "/changes?prefix=a&after=0&limit=100",
                (endpoints, params) -> watch(params.number("after", 0, Long.MAX_VALUE, 0))),
            Endpoint.get(
                Object.class,
                "/health",
                (endpoints, params) -> CompletableFuture.completedFuture(Response.of(200))));
    server =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .withSettings(Api.settings(kit.system()))
            .bind(Api.handler(kit.system(), Endpoints.none().with(rows, "desk"), Tokens.NONE))
            .toCompletableFuture()
            .get();
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.shutdownNow();
    kit.shutdownTestKit();
  }

  private static HttpResponse<Stream<String>> stream(String query, String... headers)
      throws Exception {
    var url =
        URI.create(
            "http://127.0.0.1:%d/changes%s".formatted(server.localAddress().getPort(), query));
    var request = HttpRequest.newBuilder(url).header("Accept", "text/event-stream");
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofLines());
  }

  private static List<String> told(HttpResponse<Stream<String>> answer) {
    assertThat(answer.headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("text/event-stream"));
    return answer.body().filter(line -> line.matches("[a-z]+:.*")).toList();
  }

  @Test
  void eachChangeComesOnceWithItsRevision() throws Exception {
    assertThat(told(stream("?after=6&beginning=a")))
        .containsExactly(
            "data: {\"key\":\"a\"}",
            "id: 7",
            "data: {\"key\":\"b\"}",
            "data: {\"key\":\"a\"}",
            "id: 8",
            "data: {\"key\":\"b\"}",
            "event: refused",
            "data: {\"error\":\"the end\"}");
  }

  @Test
  void reconnectResumesAfterTheLastEventId() throws Exception {
    assertThat(told(stream("?beginning=a&after=5", "Last-Event-ID", "7")))
        .startsWith("data: {\"key\":\"a\"}", "id: 8", "data: {\"key\":\"b\"}");
  }

  @Test
  void quietStreamAdvancesItsId() throws Exception {
    assertThat(told(stream("?after=" + QUIET))).startsWith("id: 151");
  }

  @Test
  void resumingFromACompactedRevisionGetsAnErrorStatus() throws Exception {
    var response = stream("", "Last-Event-ID", "" + COMPACTED_LATER);
    assertThat(response.statusCode()).isEqualTo(409);
    response.body().close();
  }

  @Tag("slow")
  @Test
  void watchersLeaveConnectionsForOtherRequests() throws Exception {
    var watchers = new ArrayList<HttpResponse<Stream<String>>>();
    try {
      while (watchers.size() < 5 && watchers.stream().allMatch(it -> it.statusCode() == 200)) {
        watchers.add(stream("?after=" + WAITS));
      }
      assertThat(watchers)
          .extracting(HttpResponse::statusCode)
          .containsExactly(200, 200, 200, 200, 429);
      var health =
          URI.create("http://127.0.0.1:%d/health".formatted(server.localAddress().getPort()));
      assertThat(
              client
                  .send(HttpRequest.newBuilder(health).build(), BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(200);
    } finally {
      NEXT_WRITE.complete(changes(0));
      watchers.forEach(it -> it.body().forEach(line -> {}));
    }
    assertThat(told(stream("?after=7"))).isNotEmpty();
  }

  @Test
  void invalidRequestGetsAnErrorStatus() throws Exception {
    assertThat(stream("").statusCode()).isEqualTo(409);
    assertThat(stream("?after=now").statusCode()).isEqualTo(400);
    assertThat(stream("?till=9").statusCode()).isEqualTo(400);
  }
}
