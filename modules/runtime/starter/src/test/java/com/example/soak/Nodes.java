package com.example.soak;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The three JVMs of the {@link Application}, with their data and logs in the working directory. */
final class Nodes implements AutoCloseable {
  static final List<Integer> ALL = List.of(1, 2, 3);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Http http = new Http();
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  private final int port;
  private final int providerPort;

  /** Uses this port for HTTP, and the next for Pekko. */
  Nodes(int port, int providerPort) {
    this.port = port;
    this.providerPort = providerPort;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  static Path dataOf(int node) {
    return Path.of("data-" + node);
  }

  /**
   * The cycles are shortened, so that each third of an hour has several. By default, keys are kept
   * for 18 days, and a Raft log grows for over an hour at this rate, in steps of 64 MiB. A finished
   * saga stays for at least two session windows, and a burst must expire before the next one.
   *
   * <p>The limits of sagas are lowered, because the defaults would absorb most of a short burst.
   */
  void start(int node, int release) throws IOException {
    String settings =
        """
        include required(classpath("troupe.conf"))
        troupe.node-name = "127.0.0.%d"
        troupe.voters = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
        troupe.data-directory = %s
        troupe.idempotency-ttl = 10m
        troupe.saga.sessions { window = 5m, max-retry-duration = 5m }
        troupe.saga { max-running = 200, max-pending-starts = 1000 }
        troupe.replicated-log.snapshot-every-entries = 10000
        troupe.journal.segment-size = 8MiB
        pekko.remote.artery.canonical.port = %d
        """
            .formatted(node, dataOf(node), port + 1);
    var builder =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:MarkSweepDeadRatio=0",
            "-XX:TieredStopAtLevel=1",
            "-Dconfig.file=" + Files.writeString(Path.of(node + ".conf"), settings),
            "-cp",
            System.getProperty("java.class.path"),
            Application.class.getName(),
            String.valueOf(port),
            String.valueOf(providerPort),
            String.valueOf(release));
    builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(node + ".log")));
    processes.put(node, builder.start());
  }

  void kill(int node) throws InterruptedException {
    processes.remove(node).destroyForcibly().waitFor();
  }

  void stop(int node) throws InterruptedException {
    processes.get(node).destroy();
    if (!processes.get(node).waitFor(90, TimeUnit.SECONDS)) {
      throw new IllegalStateException("node %d still runs 90 s after SIGTERM".formatted(node));
    }
    processes.remove(node);
  }

  String request(int node, String path) throws IOException, InterruptedException {
    return http.post("127.0.0." + node, port, path, "");
  }

  Offer offer(int node, int first, int count, int perSecond)
      throws IOException, InterruptedException {
    String path = "offer/%d/%d/%d".formatted(first, count, perSecond);
    Duration timeout = TIMEOUT.plusSeconds(count / perSecond);
    return Offer.decode(http.post("127.0.0." + node, port, path, "", timeout));
  }

  /** Places an order in the background. */
  void place(int order) {
    Thread.startVirtualThread(() -> placeUntilAcknowledged(order));
  }

  /** A client that gets no answer repeats its request at the next node. */
  private void placeUntilAcknowledged(int order) {
    try {
      for (int attempt = 0; !isAcknowledged(order, attempt); attempt++) {
        Thread.sleep(1000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isAcknowledged(int order, int attempt) throws InterruptedException {
    try {
      request(ALL.get(Math.floorMod(order + attempt, ALL.size())), String.valueOf(order));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Waits for a status without problems on every node, as the manual says between restarts. */
  void awaitHealth() throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    for (int node : ALL) {
      for (String problems = problems(node); !problems.isEmpty(); problems = problems(node)) {
        if (System.nanoTime() > deadline) {
          throw new IllegalStateException("node %d reports: %s".formatted(node, problems));
        }
        Thread.sleep(1000);
      }
    }
  }

  private String problems(int node) throws InterruptedException {
    if (!processes.get(node).isAlive()) {
      throw new IllegalStateException("node %d has exited by itself".formatted(node));
    }
    try {
      return request(node, "problems");
    } catch (IOException e) {
      return e.toString();
    }
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
  }
}
