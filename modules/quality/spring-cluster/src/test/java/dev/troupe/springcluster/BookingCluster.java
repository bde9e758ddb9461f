package dev.troupe.springcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Three JVMs of the example's jar. Any thread may send requests. The test's timeout ends a wait.
 */
final class BookingCluster implements AutoCloseable {
  static final List<String> HOSTS = List.of("127.98.3.1", "127.98.3.2", "127.98.3.3");

  private static final Path JAR = Path.of("../../spring-example/target/bookings.jar");
  private static final int PORT = 18_080;
  private static final int EXIT_BY_SIGTERM = 143;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Path folder;
  private final String databaseUrl;
  private final Map<String, Process> processes = new TreeMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicInteger requests = new AtomicInteger();

  BookingCluster(Path folder, String databaseUrl) {
    this.folder = folder;
    this.databaseUrl = databaseUrl;
  }

  void start(String host) throws IOException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx512m",
            "-jar",
            JAR.toAbsolutePath().toString(),
            "--server.address=" + host,
            "--server.port=" + PORT,
            "--spring.datasource.url=" + databaseUrl,
            "--troupe.node-name=" + host,
            "--troupe.voters=" + String.join(",", HOSTS));
    builder.directory(folder.toFile()).redirectErrorStream(true);
    processes.put(host, builder.redirectOutput(Redirect.appendTo(log(host).toFile())).start());
  }

  void stop(String host) throws InterruptedException {
    processes.get(host).destroy();
    assertThat(processes.get(host).waitFor()).isEqualTo(EXIT_BY_SIGTERM);
  }

  void awaitReady(String host) throws Exception {
    await(() -> send(host, "GET", "/actuator/health/readiness").isPresent());
  }

  /** Fails if a node exits meanwhile. */
  void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertThat(processes.values()).allMatch(Process::isAlive);
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Tries the nodes in turn until one replies, and returns the body. */
  String request(String method, String path) throws InterruptedException {
    while (true) {
      var body = send(HOSTS.get(requests.getAndIncrement() % HOSTS.size()), method, path);
      if (body.isPresent()) {
        return body.get();
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Returns empty if the node is unavailable, and fails for any other error. */
  private Optional<String> send(String host, String method, String path)
      throws InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + host + ":" + PORT + path))
            .method(method, BodyPublishers.noBody());
    try {
      var response = http.send(request.build(), BodyHandlers.ofString());
      assertThat(response.statusCode()).as("%s: %s", path, response.body()).isIn(200, 202, 503);
      return response.statusCode() == 503 ? Optional.empty() : Optional.of(response.body());
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }

  private Path log(String host) {
    return folder.resolve(host + ".log");
  }

  @Override
  public void close() throws IOException {
    http.shutdownNow();
    processes.values().forEach(it -> it.destroyForcibly().onExit().join());
    for (String host : processes.keySet()) {
      System.out.println(new String(Files.readAllBytes(log(host)), UTF_8));
    }
  }
}
