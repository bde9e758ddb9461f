package dev.troupe.node.http;

import static dev.troupe.management.api.Endpoint.admin;
import static dev.troupe.management.api.Endpoint.delete;
import static dev.troupe.management.api.Endpoint.get;
import static dev.troupe.management.api.Endpoint.idempotent;
import static dev.troupe.management.api.Endpoint.probe;
import static dev.troupe.management.api.Endpoint.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.event.Logging;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request reaches its handler only with a token that has the endpoint's role. */
class AuthorizationTest {

  private static final AtomicInteger HANDLED = new AtomicInteger();

  private static final List<Endpoint<AtomicInteger>> ROWS =
      List.of(
          probe(get(Object.class, "/health", AuthorizationTest::handle)),
          get(Object.class, "/changes?after=0", AuthorizationTest::handle),
          put(Object.class, "/locks/{name}?wait=5s", AuthorizationTest::handle),
          idempotent(admin(delete(Object.class, "/members/{node}", AuthorizationTest::handle))));

  private static ActorTestKit kit;
  private static ServerBinding server;
  private static HttpClient client;

  private static CompletionStage<Response> handle(AtomicInteger handled, RequestParams params) {
    return CompletableFuture.completedFuture(Response.of(200, "n", handled.incrementAndGet()));
  }

  private static String token(Object role) {
    return role + "-0123456789abcdef";
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    AccessRole[] roles = {AccessRole.READ, AccessRole.WRITE, AccessRole.ADMIN};
    var files = new TreeMap<String, String>();
    for (AccessRole role : roles) {
      Path file = Files.writeString(folder.resolve(role.toString()), token(role));
      files.put("http.%s-token-file".formatted(role), file.toString());
    }
    var tokens = Tokens.from(ConfigFactory.parseMap(files), "http", roles);
    kit =
        ActorTestKit.create(
            ConfigFactory.parseResources("troupe-node.conf").withOnlyPath("pekko.http"));
    server =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .withSettings(Api.settings(kit.system()))
            .bind(Api.handler(kit.system(), Endpoints.none().with(ROWS, HANDLED), tokens))
            .toCompletableFuture()
            .get();
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    kit.shutdownTestKit();
  }

  private static HttpResponse<String> send(String method, String path, String role, String accept)
      throws Exception {
    var url = URI.create("http://127.0.0.1:" + server.localAddress().getPort() + path);
    var request =
        HttpRequest.newBuilder(url)
            .method(method, BodyPublishers.noBody())
            .header("Accept", accept);
    if (role != null) {
      request.header("Authorization", "Bearer " + token(role));
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /health, , 200",
    "GET, /health, unknown, 200",
    "GET, /changes, , 401",
    "GET, /changes, unknown, 401",
    "GET, /changes, read, 200",
    "PUT, /locks/a, read, 403",
    "PUT, /locks/a?wait=1s, read, 403",
    "PUT, /locks/a?wait=1s, write, 200",
    "DELETE, /members/a, write, 403",
    "DELETE, /members/a, admin, 200"
  })
  void handlerRunsOnlyForASufficientRole(String method, String path, String role, int status)
      throws Exception {
    int before = HANDLED.get();
    var response = send(method, path, role, "*/*");
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(HANDLED.get() - before).isEqualTo(status == 200 ? 1 : 0);
    assertThat(response.headers().firstValue("WWW-Authenticate").isPresent())
        .isEqualTo(status != 200);
  }

  @Test
  void changeStreamNeedsAToken() throws Exception {
    var response = send("GET", "/changes", null, "text/event-stream");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("needs a token with the role read");
  }

  @Test
  void malformedHeaderIsNotLogged() throws Exception {
    var log = kit.<Logging.Warning>createTestProbe();
    var events = kit.system().classicSystem().eventStream();
    events.subscribe(Adapter.toClassic(log.ref()), Logging.Warning.class);
    assertThat(send("GET", "/changes", "pasted \"twice", "*/*").statusCode()).isEqualTo(401);
    send("GET", "/health", null, "not a type");
    assertThat(log.receiveMessage().message().toString()).contains("not a type");
  }
}
