package dev.troupe.node.http;

import static dev.troupe.management.api.Endpoint.get;
import static dev.troupe.management.api.Endpoint.keyed;
import static dev.troupe.management.api.Endpoint.post;
import static dev.troupe.management.api.Endpoint.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.access.Tokens;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.Endpoints.BodyLimit;
import dev.troupe.management.api.Response;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that the HTTP server rejects also get a JSON error, which names the limit. */
class ApiTest {

  record Value(String value) {}

  record Payment(String client, long sequence, long cents) {}

  /** Payments that wait for their answers. */
  private static final BlockingQueue<CompletableFuture<Response>> PAID =
      new LinkedBlockingQueue<>();

  private static final List<Endpoint<String>> ROWS =
      List.of(
          put(
              Object.class,
              "/keys/{key}",
              Value.class,
              (endpoints, params, body) ->
                  CompletableFuture.completedFuture(
                      Response.of(
                          200, "key", params.part("key"), "length", body.value().length()))),
          keyed(
              post(
                  Object.class,
                  "/payments",
                  Payment.class,
                  (endpoints, params, paid) ->
                      CompletableFuture.completedFuture(
                          Response.of(
                              paid.cents() == 0 ? 422 : 200,
                              "key",
                              paid.client() + "/" + paid.sequence()))),
              "client",
              "sequence"),
          keyed(
              post(
                  Object.class,
                  "/slow",
                  Payment.class,
                  (endpoints, params, paid) -> {
                    var answer = new CompletableFuture<Response>();
                    PAID.add(answer);
                    return answer;
                  }),
              "client",
              "sequence"),
          get(Object.class, "/silent", (endpoints, params) -> new CompletableFuture<>()),
          get(
              Object.class,
              "/broken",
              (endpoints, params) -> CompletableFuture.failedFuture(new Error("seen"))));

  private static ActorTestKit kit;
  private static ServerBinding server;
  private static HttpClient client;

  @BeforeAll
  static void start() throws Exception {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseResources("troupe-node.conf")
                .getConfig("pekko.http")
                .atPath("pekko.http"));
    var limit = BodyLimit.ofTexts(100_000, "a value has at most 100000 bytes");
    server =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .withSettings(Api.settings(kit.system()))
            .bind(
                Api.handler(kit.system(), Endpoints.none().with(ROWS, "desk", limit), Tokens.NONE))
            .toCompletableFuture()
            .get();
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    kit.shutdownTestKit();
  }

  private static HttpResponse<String> send(
      String method, String path, String body, String... headers) throws Exception {
    var url = URI.create("http://127.0.0.1:" + server.localAddress().getPort() + path);
    var builder = HttpRequest.newBuilder(url).method(method, BodyPublishers.ofString(body));
    var request = (headers.length == 0 ? builder : builder.headers(headers)).build();
    var answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/json");
    assertThat(new ObjectMapper().readTree(answer.body()).isObject()).isTrue();
    return answer;
  }

  private static String value(int length) {
    return "{\"value\":\"" + "x".repeat(length) + "\"}";
  }

  @Test
  void keysAreReadAsTheyWereSent() throws Exception {
    assertThat(send("PUT", "/keys/a%2F%2E%C3%B6", value(100_000)).body())
        .isEqualTo("{\"key\":\"a/.ö\",\"length\":100000}");
  }

  @Test
  void oversizedBodyIsRejectedWithTheLimit() throws Exception {
    var answer = send("PUT", "/keys/k", value(1_000_000));
    assertThat(answer.statusCode()).isEqualTo(413);
    assertThat(answer.body()).contains("a value has at most 100000 bytes");
  }

  @Test
  void oversizedUrlIsRejectedWithTheLimit() throws Exception {
    var answer = send("PUT", "/keys/" + "k".repeat(100_000), value(1));
    assertThat(answer.statusCode()).isEqualTo(414);
    assertThat(answer.body()).contains("the address: at most ");
  }

  /** An expired request is not served, and no request waits beyond its deadline. */
  @Test
  void clientSetsItsOwnDeadline() throws Exception {
    String header = "grpc-timeout";
    var late = send("PUT", "/keys/k", value(100_000), header, "0m");
    assertThat(late.statusCode()).isEqualTo(503);
    assertThat(late.body()).contains("nothing was done");
    var slow = send("GET", "/silent", "", header, "200m");
    assertThat(slow.statusCode()).isEqualTo(504);
    assertThat(slow.headers().firstValue("Connection")).hasValue("close");
    assertThat(send("PUT", "/keys/k", value(1), header, "2H").statusCode()).isEqualTo(200);
    var none = send("PUT", "/keys/k", value(1), header, "soon");
    assertThat(none.statusCode()).isEqualTo(400);
    assertThat(none.body()).contains("soon", "such as 1500m");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "\"8e03-1\"   | {'cents':5}                               | 200 {'key':'8e03-1/1'}",
        "\"a \\\"b\";v=1 | {'cents':5}                               | 200 {'key':'a \\'b/1'}",
        "\"ada\"      | {'client':'ada','sequence':1,'cents':5}   | 200 {'key':'ada/1'}",
        "\"ada\"      | {'client':'eve','sequence':1,'cents':5}   | 400 {'error':'client: \\'eve\\', but the header",
        "\"ada\"      | {'client':'ada','sequence':2,'cents':5}   | 400 {'error':'sequence: 2, but the header",
        "ada          | {'cents':5}                               | 400 {'error':'Idempotency-Key: expected one string in quotes",
        "\"a\", \"b\"  | {'cents':5}                               | 400 {'error':'Idempotency-Key: expected one string in quotes",
        "\"ada\"      | {'cents':0}                               | 422 {'key':'ada/1'}",
        "             | {'client':'ada','sequence':1,'cents':0}   | 409 {'key':'ada/1'}",
        "             | {'cents':5}                               | 400 {'error':'client: is missing"
      })
  void aHeaderMaySayTheKey(String header, String body, String expected) throws Exception {
    String[] headers = header == null ? new String[0] : new String[] {"idempotency-key", header};
    var answer = send("POST", "/payments", body.replace('\'', '"'), headers);
    assertThat(answer.statusCode() + " " + answer.body().replace('"', '\'')).startsWith(expected);
  }

  /** As the draft of the header has it: not the same answer twice, while there is none. */
  @Test
  void duplicateOfARequestInFlightIsReported() throws Exception {
    var first = slow("\"a\"");
    var paid = PAID.take();
    var repeated = send("POST", "/slow", "{\"cents\":5}", "Idempotency-Key", "\"a\"");
    assertThat(repeated.statusCode()).isEqualTo(409);
    assertThat(repeated.body()).contains("\\\"a\\\" is still in progress");
    var other = slow("\"b\"");
    paid.complete(Response.of(200, "paid", 1));
    PAID.take().complete(Response.of(200, "paid", 2));
    assertThat(first.get().body() + other.get().body()).isEqualTo("{\"paid\":1}{\"paid\":2}");
    var later = slow("\"a\"");
    PAID.take().complete(Response.of(200, "paid", 1));
    assertThat(later.get().statusCode()).isEqualTo(200);
  }

  private static CompletableFuture<HttpResponse<String>> slow(String key) {
    var url = URI.create("http://127.0.0.1:" + server.localAddress().getPort() + "/slow");
    var body = BodyPublishers.ofString("{\"cents\":5}");
    return client.sendAsync(
        HttpRequest.newBuilder(url).header("Idempotency-Key", key).POST(body).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** It may be open in the browser of somebody who can reach the node. */
  @Test
  void crossOriginRequestIsRejected() throws Exception {
    var stranger = send("PUT", "/keys/k", value(1), "Origin", "http://evil.example");
    assertThat(stranger.statusCode()).isEqualTo(403);
    assertThat(stranger.body()).contains("http://evil.example");
    assertThat(send("PUT", "/keys/k", value(1), "Origin", "null").statusCode()).isEqualTo(403);
    String own = "http://127.0.0.1:" + server.localAddress().getPort();
    assertThat(send("PUT", "/keys/k", value(1), "Origin", own).statusCode()).isEqualTo(200);
  }

  @Test
  void wrongMethodListsTheAllowedOnes() throws Exception {
    var answer = send("POST", "/keys/k", value(1));
    assertThat(answer.statusCode()).isEqualTo(405);
    assertThat(answer.headers().firstValue("Allow")).hasValue("PUT");
  }

  @Test
  void internalErrorRevealsNoDetails() throws Exception {
    var answer = send("GET", "/broken", "");
    assertThat(answer.statusCode()).isEqualTo(500);
    assertThat(answer.body()).doesNotContain("seen");
  }

  /** As the health checks of some load balancers are. */
  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.0", "HTTP/1.1\r\nHost:\r\nConnection: close"})
  void requestWithoutAHostIsServed(String head) throws Exception {
    var address = server.localAddress();
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(30_000);
      String request = "PUT /keys/a %s\r\nContent-Length: 13\r\n\r\n%s".formatted(head, value(1));
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));

      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("200 OK");
    }
  }
}
