package com.example.disaster;

import static java.time.Duration.ofMinutes;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Three JVMs of the {@link Application}, in a folder of their own. */
final class Nodes implements AutoCloseable {

  static final List<Integer> ALL = List.of(1, 2, 3);

  private final Path folder;
  private final int port;
  private final Map<Integer, Process> processes = new TreeMap<>();

  Nodes(String name, int port, String settings) throws IOException {
    this.folder = Files.createDirectories(Path.of(name).toAbsolutePath());
    this.port = port;
    Files.writeString(
        folder.resolve("application.conf"),
        """
        include required(classpath("troupe.conf"))
        troupe.voters = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
        troupe.cluster-journal { %s }
        """
            .formatted(settings));
    for (int node : ALL) {
      start(node);
    }
  }

  void start(int node) throws IOException {
    processes.put(
        node,
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xms768m",
                "-Xmx768m",
                "-XX:+UseSerialGC",
                "-Dconfig.file=application.conf",
                "-Dtroupe.node-name=127.0.0." + node,
                "-Dpekko.remote.artery.canonical.port=" + port,
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName())
            .directory(folder.toFile())
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(folder.resolve(node + ".log").toFile()))
            .start());
  }

  void stop(int node) {
    processes.get(node).toHandle().destroy();
    processes.get(node).onExit().join();
  }

  void send(int node, String command) {
    new PrintWriter(processes.get(node).outputWriter(), true).println(command);
  }

  String result(int node) {
    return processes
        .get(node)
        .errorReader()
        .lines()
        .filter(it -> it.startsWith(Application.RESULT))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("node %d has exited: see %s".formatted(node, folder)))
        .substring(Application.RESULT.length());
  }

  String ask(int node, String command) {
    send(node, command);
    return result(node);
  }

  /** Runs a load on all nodes, and returns the events written. */
  long write(int writers, int bytes, int seconds) {
    ALL.forEach(node -> send(node, "write %d %d 0 %d".formatted(writers, bytes, seconds)));
    return ALL.stream().mapToLong(node -> Long.parseLong(result(node))).sum();
  }

  /** Repeats a command until its result is as expected, and returns that. */
  String await(int node, String command, Predicate<String> expected) throws InterruptedException {
    long deadline = System.nanoTime() + ofMinutes(10).toNanos();
    for (String result = ask(node, command); ; result = ask(node, command)) {
      if (expected.test(result)) {
        return result;
      }
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("%s on node %d: %s".formatted(command, node, result));
      }
      Thread.sleep(200);
    }
  }

  void awaitHealth(int node) throws InterruptedException {
    await(node, "health", "healthy"::equals);
  }

  /** Kills the nodes, and deletes their data directories. */
  @Override
  public void close() throws IOException {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(it -> it.onExit().join());
    try (var files = Files.walk(folder.resolve("data"))) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    }
  }
}
