package com.example.upgrade;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Upgrades three JVMs of the {@link Application} under load, rolls one back, and audits the data.
 */
public final class RollingUpgrade {

  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int WRITES_PER_STEP = 12;
  private static final int FIRST_LEVEL_WITH_ROWS = 4;
  private static final int POOL_BYTES = 1_000_000;

  /** More than the heap's job pool can hold, so they are only accepted if they move to rows. */
  private static final int BACKLOG_JOBS = POOL_BYTES / Application.BACKLOG_JOB_BYTES + 1;

  /** For each feature that is written to, the lists that must have the same ids as it has. */
  private static final Map<String, List<String>> FEATURES =
      new TreeMap<>(
          Map.of(
              "entities",
              List.of("outbox", "view"),
              "sagas",
              List.of("first-step", "last-step"),
              "approvals",
              List.of(),
              "machine",
              List.of(),
              "keys",
              List.of(),
              "jobs",
              List.of(),
              "participant",
              List.of()));

  private interface Check {
    void run() throws IOException, InterruptedException;
  }

  private final HttpClient http =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  private final Map<String, Set<String>> acknowledged = new TreeMap<>();
  private final long startedAt = System.nanoTime();
  private final int port;

  private RollingUpgrade(int port) {
    this.port = port;
    FEATURES.keySet().forEach(it -> acknowledged.put(it, ConcurrentHashMap.newKeySet()));
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> processes.values().forEach(Process::destroyForcibly)));
  }

  /** Takes the older and the newer class path, and the first of two ports. */
  public static void main(String[] args) throws IOException, InterruptedException {
    new RollingUpgrade(Integer.parseInt(args[2])).run(args[0], args[1]);
  }

  private void run(String older, String newer) throws IOException, InterruptedException {
    for (int node : NODES) {
      start(node, older);
    }
    try (var load = Executors.newScheduledThreadPool(FEATURES.size())) {
      for (String feature : FEATURES.keySet()) {
        var ids = new AtomicInteger();
        load.scheduleWithFixedDelay(
            () -> write(feature, ids.incrementAndGet()), 0, 100, TimeUnit.MILLISECONDS);
      }
      settle("all nodes run the older build");
      upgrade(older, newer);
    }
    for (String feature : FEATURES.keySet()) {
      await(() -> audit(feature));
      report(
          "%s: all %d acknowledged writes are on every node"
              .formatted(feature, acknowledged.get(feature).size()));
    }
    await(this::auditBacklog);
    report("backlog: all %d jobs have run".formatted(BACKLOG_JOBS));
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
  }

  private void upgrade(String older, String newer) throws IOException, InterruptedException {
    await(() -> get(3, "levels"));
    List<String> before = get(3, "levels");
    await(
        () ->
            require(
                acknowledged.get("sagas").stream().anyMatch(it -> it.endsWith("0")),
                "no saga waits at the gate"));
    if (Integer.parseInt(before.getFirst()) >= FIRST_LEVEL_WITH_ROWS) {
      enqueueBacklog();
    }
    restart(2, newer, "node 2 is upgraded");
    restart(1, newer, "node 1 is upgraded");
    restart(2, older, "node 2 is rolled back");
    restart(2, newer, "node 2 is upgraded again");
    await(
        () ->
            require(
                get(1, "levels").equals(before),
                "a feature level rose while node 3 ran the older build"));
    restart(3, newer, "node 3 is upgraded");
    for (int node : NODES) {
      await(
          () ->
              require(
                  get(node, "levels").equals(get(node, "max-level")),
                  "a feature level is not the newer build's on node " + node));
    }
    enqueueBacklog();
    Files.createFile(Path.of(Application.GATE));
    settle("the feature level was %s, and is %s".formatted(before, get(1, "levels")));
    restart(1, newer, "node 1 has restarted at that level");
  }

  /** Fills the backlog. A second call repeats the idempotency keys, and so must add no job. */
  private void enqueueBacklog() throws InterruptedException {
    for (int job = 0; job < BACKLOG_JOBS; job++) {
      int id = job;
      await(() -> get(nodeOf(id), "backlog/" + id));
    }
    await(
        () ->
            require(
                get(1, "persistence-ids").stream()
                    .anyMatch(it -> it.startsWith("troupe-group|coordination/")),
                "the coordination group has no rows"));
    report("the backlog has %d jobs, and uses rows".formatted(BACKLOG_JOBS));
  }

  private void start(int node, String classPath) throws IOException {
    Path settings =
        Files.writeString(
            Path.of(node + ".conf"),
            """
    include required(classpath("troupe.conf"))
    troupe.node-name = "127.0.0.%d"
    troupe.voters = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
    troupe.replicated-log {
      snapshot-every-entries = 100, trailing-entries = 20
      min-election-timeout = 1s, max-election-timeout = 2s
    }
    troupe.saga.max-resident-sagas = 2
    troupe.coordination.max-bytes = %d
    pekko.remote.artery.canonical.port = %d
    pekko.cluster { gossip-interval = 300ms, leader-actions-interval = 300ms }
    """
                .formatted(node, POOL_BYTES, port + 1));
    var builder =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElseThrow(),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
            "-Dconfig.file=" + settings,
            "-cp",
            classPath,
            Application.class.getName(),
            String.valueOf(port));
    builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(node + ".log")));
    processes.put(node, builder.start());
  }

  private void restart(int node, String classPath, String step)
      throws IOException, InterruptedException {
    processes.get(node).destroy();
    require(
        processes.get(node).waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS),
        "node " + node + " does not stop");
    start(node, classPath);
    settle(step);
  }

  /** Waits for a healthy status, as the manual says, and until every node serves every feature. */
  private void settle(String step) throws InterruptedException {
    for (int node : NODES) {
      await(
          () -> {
            List<String> problems = get(node, "problems");
            require(problems.isEmpty(), "node %d reports %s".formatted(node, problems));
            require(get(node, "saga-names").contains("approval"), "no versions on node " + node);
          });
    }
    var before = new TreeMap<String, Set<String>>();
    acknowledged.forEach((feature, ids) -> before.put(feature, Set.copyOf(ids)));
    for (String feature : FEATURES.keySet()) {
      await(
          () -> {
            var served =
                without(acknowledged.get(feature), before.get(feature)).stream()
                    .map(id -> nodeOf(Integer.parseInt(id)))
                    .toList();
            require(
                served.size() >= WRITES_PER_STEP && served.containsAll(NODES),
                "%s has had only %d more writes, on the nodes %s"
                    .formatted(feature, served.size(), new TreeSet<>(served)));
          });
    }
    report(step);
  }

  private static int nodeOf(int id) {
    return NODES.get(id % NODES.size());
  }

  private void write(String feature, int id) {
    try {
      get(nodeOf(id), feature + "/" + id);
      acknowledged.get(feature).add(String.valueOf(id));
    } catch (IOException | IllegalStateException e) {
      // The outcome is unknown, so the audit accepts this id at most once.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void audit(String feature) throws IOException, InterruptedException {
    Set<String> ids = readEverywhere(feature);
    var lost = without(acknowledged.get(feature), ids);
    require(lost.isEmpty(), feature + " lacks the acknowledged writes " + lost);
    for (String derived : FEATURES.get(feature)) {
      Set<String> found = readEverywhere(derived);
      require(
          found.equals(ids),
          "%s lacks %s of %s, and adds %s"
              .formatted(derived, without(ids, found), feature, without(found, ids)));
    }
  }

  private void auditBacklog() throws IOException, InterruptedException {
    require(get(1, "next-in-backlog").isEmpty(), "the backlog still has jobs");
    int jobs = readEverywhere("backlog").size();
    require(jobs == BACKLOG_JOBS, "%d of the backlog's %d jobs ran".formatted(jobs, BACKLOG_JOBS));
  }

  private Set<String> readEverywhere(String list) throws IOException, InterruptedException {
    List<String> ids = get(1, list);
    require(ids.equals(get(2, list)) && ids.equals(get(3, list)), "the nodes disagree on " + list);
    require(Set.copyOf(ids).size() == ids.size(), list + " has applied a write twice: " + ids);
    return Set.copyOf(ids);
  }

  private static Set<String> without(Set<String> all, Set<String> some) {
    var rest = new TreeSet<>(all);
    rest.removeAll(some);
    return rest;
  }

  private List<String> get(int node, String path) throws IOException, InterruptedException {
    var uri = URI.create("http://127.0.0.%d:%d/%s".formatted(node, port, path));
    // The client would repeat a GET by itself, and so write twice.
    var request =
        HttpRequest.newBuilder(uri)
            .POST(HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(5))
            .build();
    var response = http.send(request, HttpResponse.BodyHandlers.ofString());
    require(response.statusCode() == 200, uri + " failed: " + response.body());
    return response.body().lines().toList();
  }

  private void await(Check check) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      processes.forEach((node, it) -> require(it.isAlive(), "node " + node + " has exited"));
      try {
        check.run();
        return;
      } catch (IOException | IllegalStateException e) {
        require(System.nanoTime() < deadline, "after %d s: %s".formatted(TIMEOUT.toSeconds(), e));
        Thread.sleep(300);
      }
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private void report(String line) {
    System.out.printf(
        "%3d s  %s%n", Duration.ofNanos(System.nanoTime() - startedAt).toSeconds(), line);
  }
}
