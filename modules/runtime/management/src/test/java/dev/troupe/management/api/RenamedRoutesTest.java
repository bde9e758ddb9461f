package dev.troupe.management.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RenamedRoutesTest {

  record NewLease(long ttl) {}

  private final Endpoints endpoints =
      Endpoints.none()
          .with(
              List.<Endpoint<String>>of(
                  Endpoint.get(
                      Object.class, "/keys?prefix=a", (any, request) -> echo(request.query())),
                  Endpoint.get(
                      Object.class, "/other?prefix=a", (any, request) -> echo(request.query())),
                  Endpoint.post(
                      Object.class, "/leases", NewLease.class, (any, request, body) -> echo(body)),
                  Endpoint.post(
                      Object.class,
                      "/jobs/{queue}/{job}/redrive",
                      (any, request) -> echo(request.parts()))),
              "");

  private static CompletionStage<Response> echo(Object received) {
    return CompletableFuture.completedFuture(Response.of(200, "received", received.toString()));
  }

  private String send(String method, String target, String body) {
    byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    Response answer = endpoints.ask(method, target, json).toCompletableFuture().join();
    return answer.status() + " " + answer.fields().values();
  }

  @Test
  void handlersReceiveFormerNamesAsCurrentOnes() {
    assertThat(send("GET", "/keys?beginning=a", "")).isEqualTo("200 [{prefix=a}]");
    assertThat(send("POST", "/leases", "{'millis':5}")).isEqualTo("200 [NewLease[ttl=5]]");
    assertThat(send("POST", "/jobs/revival/7/revival", ""))
        .isEqualTo("200 [{queue=revival, job=7}]");
    assertThat(send("GET", "/jobs/mail/7/revival", "")).startsWith("405");
    assertThat(send("GET", "/other?beginning=a", "")).startsWith("400");
  }

  @Test
  void bothNamesAreAcceptedOnlyWithEqualValues() {
    assertThat(send("GET", "/keys?beginning=a&prefix=a", "")).startsWith("200");
    assertThat(send("POST", "/leases", "{'millis':5,'ttl':5}")).startsWith("200");
    assertThat(send("GET", "/keys?beginning=a&prefix=b", ""))
        .isEqualTo("400 [prefix is b, but its former name beginning is a: send only prefix]");
    assertThat(send("POST", "/leases", "{'millis':5,'ttl':6}"))
        .isEqualTo("400 [ttl is 6, but its former name millis is 5: send only ttl]");
  }
}
