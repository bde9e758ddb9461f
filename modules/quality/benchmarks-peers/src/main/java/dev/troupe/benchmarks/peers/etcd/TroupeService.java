package dev.troupe.benchmarks.peers.etcd;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.benchmarks.load.ClosedLoop.Client;
import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.log.Loopback;
import dev.troupe.benchmarks.peers.contest.Build;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Three {@code troupe node} processes. The client is that of Vert.x, on which jetcd runs too. */
final class TroupeService extends Service implements Work.Keys, Work.Locks {

  /** The TTL of a lock client's lease. It outlasts the benchmark, so nothing is renewed. */
  private static final Duration LEASE_TTL = Duration.ofHours(12);

  private static final String SETTINGS =
      """
      troupe.node { id = n%d, roles = [coordination], data = "%s", http { host = "%s", port = %d } }
      troupe.replicated-log.voters = [n0, n1, n2]
      pekko.remote.artery.canonical { hostname = "%s", port = %d }
      pekko.cluster.seed-nodes = [%s]
      """;

  private final List<Integer> httpPorts;
  private final Vertx vertx = Vertx.vertx();

  /** One event loop for all connections, as jetcd has one for its connection. */
  private final Context loop = vertx.getOrCreateContext();

  private final HttpClient http =
      vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(Work.MAX_CLIENTS));
  private int leaderPort;

  TroupeService(Build build, Path folder) throws IOException {
    super(build.name(), build.optionsText(), folder);
    var ports = Loopback.freePorts(2 * Servers.COUNT);
    httpPorts = ports.subList(0, Servers.COUNT);
    var peerPorts = ports.subList(Servers.COUNT, ports.size());
    String seeds =
        peerPorts.stream()
            .map(port -> "\"pekko://troupe@%s:%d\"".formatted(HOST, port))
            .collect(Collectors.joining(", "));
    for (int i = 0; i < Servers.COUNT; i++) {
      String name = "n" + i;
      Path file = folder.resolve(name + ".conf");
      Files.writeString(
          file,
          SETTINGS.formatted(
              i, folder.resolve(name), HOST, httpPorts.get(i), HOST, peerPorts.get(i), seeds));
      servers.startJava(name, build, "dev.troupe.cli.Troupe", "node", file.toString());
    }
  }

  @Override
  public void findLeader() throws Exception {
    leaderPort = Wait.forValue("there is a leader of Troupe", this::leader);
  }

  private Optional<Integer> leader() throws Exception {
    try {
      var status = send(httpPorts.getFirst(), HttpMethod.GET, "/groups/coordination", "");
      return Optional.ofNullable(status.path("leader").textValue())
          .map(name -> httpPorts.get(Integer.parseInt(name.substring(1))));
    } catch (ExecutionException starting) {
      return Optional.empty();
    }
  }

  @Override
  public void put(String key, String value) throws Exception {
    var write = JSON.createObjectNode().put("lease", 0);
    write.putArray("when");
    write.putArray("then").addObject().put("key", key).put("value", value);
    send(leaderPort, HttpMethod.POST, "/keys", write.toString());
  }

  @Override
  public String get(String key) throws Exception {
    return send(leaderPort, HttpMethod.GET, "/keys/" + key, "").path("value").asText();
  }

  @Override
  public Client contender() throws Exception {
    var grant = JSON.createObjectNode().put("owner", "benchmark").put("ttl", LEASE_TTL.toMillis());
    long lease =
        send(leaderPort, HttpMethod.POST, "/leases", grant.toString()).required("lease").asLong();
    String claim = JSON.createObjectNode().put("lease", lease).put("note", "").toString();
    return () -> {
      var acquired = send(leaderPort, HttpMethod.PUT, "/locks/lock?wait=10s", claim);
      send(leaderPort, HttpMethod.DELETE, "/locks/lock?lease=" + lease, "");
      return acquired.has("token");
    };
  }

  /** Returns the body of the response, or fails unless its status is 200. */
  private JsonNode send(int port, HttpMethod method, String target, String body) throws Exception {
    Promise<Buffer> response = Promise.promise();
    loop.runOnContext(
        started ->
            http.request(method, port, HOST, target)
                .compose(request -> body.isEmpty() ? request.send() : request.send(body))
                .compose(TroupeService::body)
                .onComplete(response));
    var bytes = response.future().toCompletionStage().toCompletableFuture();
    return JSON.readTree(bytes.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).getBytes());
  }

  private static Future<Buffer> body(HttpClientResponse response) {
    return response.statusCode() == 200
        ? response.body()
        : response.body().compose(body -> Future.failedFuture(response.statusCode() + " " + body));
  }

  @Override
  public void close() {
    vertx.close();
    servers.close();
  }
}
