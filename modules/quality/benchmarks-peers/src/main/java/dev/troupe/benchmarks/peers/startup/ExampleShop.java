package dev.troupe.benchmarks.peers.startup;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.benchmarks.peers.ApplicationJvm;
import dev.troupe.benchmarks.peers.contest.Build;
import dev.troupe.harness.support.Tooling;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The example application, started by the class that {@code mvn exec:exec} runs.
 *
 * @param folder the working directory, with the compiled example in {@code target/classes}
 */
record ExampleShop(Build build, Path folder) {

  private static final int PORT = 8080;
  private static final Duration POLL = Duration.ofMillis(100);

  record Start(double seconds, String jvmOptions) {}

  /** Runs it without data until an order has completed, and its archive is written. */
  Start start(Duration limit) throws Exception {
    String host = ApplicationJvm.host(1);
    new ServerSocket(PORT, 1, InetAddress.getByName(host))
        .close(); // fails if another server would get the order
    var order =
        HttpRequest.newBuilder(
                URI.create(
                    "http://%s:%d/orders/o1?customer=ada&item=anvil&quantity=3"
                        .formatted(host, PORT)))
            .PUT(HttpRequest.BodyPublishers.noBody())
            .timeout(limit)
            .build();
    try (var http = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build()) {
      long began = System.nanoTime();
      Process launcher = launch();
      try {
        while (!completes(http, order)) {
          if (!launcher.isAlive() || System.nanoTime() - began > limit.toNanos()) {
            throw new IOException("no order has completed; the log is in " + folder);
          }
          Thread.sleep(POLL);
        }
        var start =
            new Start(
                (System.nanoTime() - began) / 1e9,
                jvmOptions(launcher.children().findFirst().orElseThrow()));
        if (start.jvmOptions().contains("DumpLoadedClassList")) {
          System.err.println("Waiting for the shop's class-data archive");
          Wait.until(
              "the shop reports on its archive",
              () -> Files.readString(folder.resolve("shop.log")).contains("a class-data archive"));
        }
        return start;
      } finally {
        launcher.toHandle().destroy(); // as Ctrl-C does; it stops its nodes
        launcher.onExit().join();
        Tooling.deleteFolder(folder.resolve("data"));
      }
    }
  }

  private Process launch() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            folder.resolve("target/classes") + File.pathSeparator + build.classPath(),
            "com.example.shop.LocalCluster")
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("shop.log").toFile())
        .start();
  }

  /** {@link ProcessHandle#info} has no arguments if the command line is as long as a node's. */
  private String jvmOptions(ProcessHandle node) throws IOException {
    return Stream.of(Files.readString(Path.of("/proc/" + node.pid(), "cmdline")).split("\0"))
        .filter(it -> it.startsWith("-X") || it.startsWith("@"))
        .map(it -> it.replace(folder + File.separator, ""))
        .collect(Collectors.joining(" "));
  }

  private static boolean completes(HttpClient http, HttpRequest order) throws InterruptedException {
    try {
      return http.send(order, HttpResponse.BodyHandlers.ofString()).body().startsWith("COMPLETED");
    } catch (IOException starting) {
      return false;
    }
  }
}
