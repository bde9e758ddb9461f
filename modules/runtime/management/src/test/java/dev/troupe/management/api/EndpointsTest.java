package dev.troupe.management.api;

import static dev.troupe.management.api.Endpoint.delete;
import static dev.troupe.management.api.Endpoint.get;
import static dev.troupe.management.api.Endpoint.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointsTest {

  record Value(String value) {}

  private static final List<Endpoint<String>> ROWS =
      List.of(
          get(
              Object.class,
              "/keys/{key}?from=1&all=false",
              (endpoints, params) ->
                  told(params.part("key") + params.number("from", 1, 9, 1) + params.flag("all"))),
          put(
              Object.class,
              "/keys/{key}",
              Value.class,
              (endpoints, params, body) -> told(endpoints + body.value())),
          delete(Object.class, "/keys/{key}", (endpoints, params) -> told("gone")),
          get(Object.class, "/keys", (endpoints, params) -> told("all")));

  private final Endpoints endpoints = Endpoints.none().with(ROWS, "desk ");

  private static CompletionStage<Response> told(String what) {
    return CompletableFuture.completedFuture(Response.of(200, "told", what));
  }

  private String ask(String method, String target, String body) {
    var answer =
        endpoints
            .ask(method, target, body.getBytes(StandardCharsets.UTF_8))
            .toCompletableFuture()
            .join();
    return answer.status() + " " + Json.tree(answer).elements().next().asText();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET    | /keys                  | 200 all",
        "GET    | /keys/a%2Fb+c          | 200 a/b+c1false",
        "GET    | /keys/%EF%BB%BFk       | 200 \ufeffk1false",
        "GET    | http://h:1/keys/k%C3%B6 | 200 kö1false",
        "GET    | /keys/k?from=3&all=true | 200 k3true",
        "PUT    | /keys/k                | 200 desk v",
        "DELETE | /keys/k                | 200 gone",
        "GET    | /keys/k?From=3         | 400 From: there is no such parameter here; the parameters are from, all",
        "DELETE | /keys/k?from=3         | 400 from: there is no such parameter here",
        "GET    | /keys/k?from=1&from=2  | 400 from: send this parameter only once",
        "GET    | /keys/k?from=10        | 400 from: a whole number from 1 to 9, not '10'",
        "GET    | /keys/k?all=yes        | 400 all: true or false, not 'yes'",
        "GET    | /keys/%2E%2e           | 400 the path: '..' cannot be a name, because most clients treat it as a relative path segment",
        "GET    | /keys/%F6              | 400 the path: '%F6': byte 0xF6 is not UTF-8, but 'ö' in Windows-1252 (\"ANSI\", Latin-1). Percent-encode it as UTF-8",
        "GET    | /keys/50%              | 400 the path: '50%' has a % without two digits after it: write %25 for the sign itself",
        "POST   | /keys/k                | 405 use DELETE or GET or PUT here",
        "GET    | /keys/                 | 404 no such path; GET / lists all endpoints",
        "GET    | /key                   | 404 no such path; GET / lists all endpoints"
      })
  void aRequestIsCarriedOutOrRefusedWithItsReason(String method, String target, String answer) {
    assertThat(ask(method, target, "{\"value\":\"v\"}")).isEqualTo(answer);
  }

  @Test
  void routesAreListedInReadableForm() {
    assertThat(ROWS.stream().map(Object::toString))
        .containsExactly(
            "GET /keys/KEY?from=1&all=false",
            "PUT /keys/KEY {\"value\"}",
            "DELETE /keys/KEY",
            "GET /keys");
  }

  /** Any bytes get a response. */
  @Test
  void noUrlCrashesTheRouter() {
    var random = new SplittableRandom(1);
    String pieces = "/?&=%+.:0aFö\ud83c\0 keys";
    for (int i = 0; i < 20_000; i++) {
      var target = new StringBuilder("/");
      for (int length = random.nextInt(12); length > 0; length--) {
        target.append(pieces.charAt(random.nextInt(pieces.length())));
      }
      assertThat(ask("GET", target.toString(), "")).as("%s", target).matches("(?s)(200|40[04]) .*");
    }
  }

  private static String withKey(Endpoint<String> endpoint, String target) {
    var answer =
        Endpoints.none()
            .with(List.of(endpoint), "")
            .call(endpoint.method(), target)
            .with(new byte[0], Optional.of("\"k1\""))
            .toCompletableFuture()
            .join();
    return answer.status() + " " + Json.tree(answer).elements().next().asText();
  }

  @Test
  void idempotencyKeyIsRejectedUnlessARetryIsSafe() {
    Endpoint<String> count =
        Endpoint.post(Object.class, "/count?session=1", (handler, params) -> told("counted"));
    assertThat(withKey(count, "/count"))
        .startsWith("400 Idempotency-Key")
        .contains("Omit the header");
    assertThat(withKey(Endpoint.notIdempotent(count, "Read first"), "/count"))
        .startsWith("400")
        .endsWith("Read first");
    assertThat(withKey(Endpoint.idempotent(count), "/count")).isEqualTo("200 counted");
    assertThat(withKey(ROWS.getLast(), "/keys")).isEqualTo("200 all");

    var inSession = Endpoint.idempotentWith(count, "session", "Use a session");
    assertThat(withKey(inSession, "/count")).startsWith("400").endsWith("Use a session");
    assertThat(withKey(inSession, "/count?session=3")).isEqualTo("200 counted");
  }
}
