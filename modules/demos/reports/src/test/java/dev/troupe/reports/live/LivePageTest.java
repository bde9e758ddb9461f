package dev.troupe.reports.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.script.Fault;
import dev.troupe.reports.live.LivePage.ByHand;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LivePageTest {

  private static final URI NOWHERE = URI.create("http://127.0.0.1:1");

  private static final Pattern LOCK =
      new Pattern(
          "Coordination", "Lock", "Two at once.", "One.", "/locks/{nightly}", "troupe run x");

  private final ToyWorld world = new ToyWorld();
  private final LivePage page = LivePage.open(List.of(LOCK));
  private final HttpClient client = HttpClient.newHttpClient();

  private static String script(List<Fault> faults) {
    return faults.stream().map(Fault::text).collect(Collectors.joining("\n"));
  }

  @BeforeEach
  void show() {
    show(
        Optional.of(new ByHand(LivePageTest::script, "troupe run by-hand.conf", Optional.empty())));
  }

  private void show(Optional<ByHand> byHand) {
    var addresses = Map.of("node-1", NOWHERE, "node-2", NOWHERE, "node-3", NOWHERE);
    page.show(
        world,
        new LivePage.About("Toys", "jobs", addresses, Marks.GENERAL, "", Optional.empty(), byHand));
  }

  @AfterEach
  void close() {
    page.close();
    world.close();
    client.close();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(page.address().resolve(path));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> click(String json) throws IOException, InterruptedException {
    String token = page.address().getFragment();
    return send(
        request("/clicks")
            .header("Authorization", "Bearer " + token)
            .POST(BodyPublishers.ofString(json)));
  }

  @Test
  void requestWithoutTheTokenInjectsNoFault() throws Exception {
    String pause = "{\"act\":\"pause\",\"node\":\"node-1\"}";
    assertThat(send(request("/clicks").POST(BodyPublishers.ofString(pause))).statusCode())
        .isEqualTo(403);
    assertThat(
            send(request("/clicks")
                    .header("Authorization", "Bearer ")
                    .POST(BodyPublishers.ofString(pause)))
                .statusCode())
        .isEqualTo(403);
    assertThat(send(request("/script")).body()).isEmpty();
    assertThat(click(pause).statusCode()).isEqualTo(200);
    assertThat(send(request("/script")).body()).startsWith("pause node-1 for");
  }

  @Test
  void clickedAndTypedKillsAreSavedAsKills() throws Exception {
    click("{\"act\":\"crash\",\"node\":\"node-1\"}");
    world.crash("node-2");

    assertThat(send(request("/script")).body()).matches("kill node-1 for .*\nkill node-2 for .*");
  }

  @Test
  void stoppedTrafficIsSavedAsIdleClients() throws Exception {
    world.idle(true);

    assertThat(send(request("/script")).body()).contains("idle");
  }

  @Test
  void crossOriginRequestIsRejected() throws Exception {
    assertThat(send(request("/events").header("Origin", "http://evil.example")).statusCode())
        .isEqualTo(403);
    int port = page.address().getPort();
    // A name that was pointed to this machine after the page was loaded.
    try (var socket = new Socket("127.0.0.1", port)) {
      OutputStream out = socket.getOutputStream();
      out.write(
          "GET /patterns HTTP/1.1\r\nHost: evil.example:%d\r\nConnection: close\r\n\r\n"
              .formatted(port)
              .getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(answer).startsWith("HTTP/1.1 403").doesNotContain("node-1");
    }
  }

  @Test
  void invalidActionIsRejectedWithTheValidOnes() throws Exception {
    var unknown = click("{\"act\":\"pause\",\"node\":\"node-9\"}");
    assertThat(unknown.statusCode()).isEqualTo(400);
    assertThat(unknown.body()).contains("'node-9'", "node-1, node-2, node-3");
    assertThat(click("{\"act\":\"explode\",\"node\":\"node-1\"}").body())
        .contains("'explode'", "pause, resume");
    assertThat(click("{\"act\":\"cut\",\"node\":\"node-1\",\"to\":\"node-1\"}").statusCode())
        .isEqualTo(400);
    assertThat(click("{").statusCode()).isEqualTo(400);
    assertThat(click("null").statusCode()).isEqualTo(400);
    assertThat(send(request("/nothing")).statusCode()).isEqualTo(404);
  }

  @Test
  void pageOfAScenarioIsReadOnly() throws Exception {
    show(Optional.empty());
    var refused = click("{\"act\":\"pause\",\"node\":\"node-1\"}");
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(refused.body()).contains("read-only");
    assertThat(send(request("/script")).statusCode()).isEqualTo(400);
  }

  @Test
  void onlyTheCatalogsPathsAreQueried() throws Exception {
    assertThat(NodeQueries.question(LOCK, "a/../b c?", "jobs"))
        .isEqualTo("/locks/a%2F..%2Fb%20c%3F");
    assertThat(NodeQueries.question(LOCK, "", "jobs")).isEqualTo("/locks/nightly");
    assertThat(send(request("/answers?pattern=Nothing")).statusCode()).isEqualTo(404);
    assertThat(send(request("/answers?pattern=Lock")).body()).contains("the node does not respond");
    assertThat(send(request("/answers?pattern=Lock&without=node-1,node-3")).body())
        .startsWith("{\"node-2\":")
        .doesNotContain("node-1", "node-3");
  }
}
