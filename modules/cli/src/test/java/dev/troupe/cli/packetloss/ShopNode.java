package dev.troupe.cli.packetloss;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JVM of the shop in its network namespace, which is restarted whenever it exits. */
final class ShopNode {

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final String name;
  private final String host;
  private final Path directory;
  private final Path log;
  private final String classPath;
  private Process process;
  private int starts;
  private int disk;

  ShopNode(int number, Path directory, String classPath) {
    this.name = "shop-" + number;
    this.host = "192.0.2." + number;
    this.directory = directory;
    this.log = directory.resolve(name + ".log");
    this.classPath = classPath;
  }

  synchronized void start() {
    var java =
        inNamespace(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Dpekko.actor.typed.extensions.0=dev.troupe.cli.packetloss.Counters",
            "-Dconfig.file=" + directory.resolve("shop.conf"),
            "-Dtroupe.node-name=" + host,
            "-Dtroupe.data-directory=" + directory.resolve(name + "-disk-" + disk),
            "--class-path=" + classPath,
            "com.example.shop.Main");
    try {
      process =
          java.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile())).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    starts++;
    process
        .onExit()
        .thenAccept(it -> System.out.printf("  %s exited with code %d%n", name, it.exitValue()))
        .thenRunAsync(this::start, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }

  synchronized int starts() {
    return starts;
  }

  /** Kills the node, which restarts with an empty data directory. */
  synchronized void wipe() {
    disk++;
    kill();
  }

  synchronized void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Returns the times in seconds at which one of the {@link Counters} wrote on this node. */
  Stream<Double> writes(int counter) {
    return logged("counter-" + counter + " wrote at (\\d+)").stream()
        .map(it -> Long.parseLong(it) / 1e9);
  }

  int rotations() {
    return logged("(use the new TLS certificate)").size();
  }

  /** Drops packets on arrival, so that the sender's kernel reports no error. */
  void dropFrom(ShopNode sender, int percent) throws IOException, InterruptedException {
    nft(
        """
        add table ip faults
        add chain ip faults arrivals { type filter hook input priority 0; }
        add rule ip faults arrivals ip saddr %s numgen random mod 100 <= %d drop
        """
            .formatted(sender.host, percent - 1));
  }

  void repair() throws IOException, InterruptedException {
    nft("add table ip faults; delete table ip faults");
  }

  private void nft(String commands) throws IOException, InterruptedException {
    if (inNamespace("nft", commands).inheritIO().start().waitFor() != 0) {
      throw new IOException("nft failed on " + name + ": the kernel needs the module nft_numgen");
    }
  }

  private ProcessBuilder inNamespace(String... command) {
    return new ProcessBuilder(
        Stream.concat(Stream.of("ip", "netns", "exec", name), Stream.of(command)).toList());
  }

  /** Returns the body of the response, and throws unless its status is 200. */
  String request(String method, String path) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + host + ":8080" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(20));
    var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(
          "%s returned %d: %s".formatted(name, response.statusCode(), response.body().strip()));
    }
    return response.body().strip();
  }

  /** Returns the last term in which this node led the journal, or 0. */
  long termAsLeader() {
    var terms = logged("Group \\S*journal\\S*: this node is the leader in term (\\d+)");
    return terms.isEmpty() ? 0 : Long.parseLong(terms.getLast());
  }

  /** Returns the ids of the orders for which this node has sent a receipt. */
  List<String> receipts() {
    return logged("Mail: Receipt for (\\S+)");
  }

  private List<String> logged(String pattern) {
    try {
      return Pattern.compile(pattern)
          .matcher(Files.readString(log))
          .results()
          .map(it -> it.group(1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
