package dev.troupe.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.access.Tokens;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request that the HTTP server times out has an unknown outcome. */
class RequestTimeoutTest {

  private static final String PATH = "pekko.http.server";

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(PATH + ".request-timeout = 300ms")
              .withFallback(
                  ConfigFactory.parseResources("troupe-node.conf").getConfig(PATH).atPath(PATH)));

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Tag("slow")
  @Test
  void timedOutRequestHasAnUnknownOutcome() throws Exception {
    List<Endpoint<String>> silent =
        List.of(Endpoint.get(Object.class, "/", (unused, params) -> new CompletableFuture<>()));
    var server =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .withSettings(Api.settings(kit.system()))
            .bind(Api.handler(kit.system(), Endpoints.none().with(silent, ""), Tokens.NONE))
            .toCompletableFuture()
            .get();
    var url = URI.create("http://127.0.0.1:" + server.localAddress().getPort() + "/");
    try (var client = HttpClient.newHttpClient()) {
      var answer =
          client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).isEqualTo(504);
      assertThat(answer.body()).contains("\"outcome\":\"unknown\"");
    }
  }

  /** Pekko may close the connection before this was sent, which says nothing false either. */
  @Test
  void requestAbortedByShutdownHasAnUnknownOutcome() {
    var settings = ServerSettings.create(kit.system().settings().config());
    assertThat(settings.getTerminationDeadlineExceededResponse().status().intValue())
        .isEqualTo(504);
  }
}
