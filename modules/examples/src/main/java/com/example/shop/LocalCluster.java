package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs three nodes on this machine, and restarts those that exit, as Kubernetes would. */
public final class LocalCluster implements AutoCloseable {

  static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

  private final Path data;
  private final List<String> options;
  private final Map<String, Process> nodes = new TreeMap<>();
  private boolean isClosed;

  LocalCluster(Path data, List<String> options) {
    this.data = data;
    this.options = options;
    HOSTS.forEach(this::start);
  }

  public static void main(String[] args) throws InterruptedException {
    var cluster = new LocalCluster(Path.of("data"), List.of(args));
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    Thread.currentThread().join(); // until Ctrl-C
  }

  private synchronized void start(String host) {
    if (isClosed) {
      return;
    }
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    if (Runtime.version().feature() >= 24) {
      command.add("--sun-misc-unsafe-memory-access=allow"); // Pekko uses it
    }
    command.add("-Dtroupe.node-name=" + host);
    command.add("-Dtroupe.data-directory=" + data.resolve(host));
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    try {
      Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
      Thread.startVirtualThread(() -> node.inputReader().lines().forEach(System.out::println));
      nodes.put(host, node);
      System.out.printf("Started %s as process %d%n", host, node.pid());
      node.onExit()
          .thenRunAsync(() -> start(host), CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Shuts a node down gracefully, as a deploy does. */
  synchronized void stop(String host) {
    nodes.get(host).toHandle().destroy();
    nodes.get(host).onExit().join();
  }

  /** Kills a node like {@code kill -9}. */
  synchronized void kill(String host) {
    nodes.get(host).toHandle().destroyForcibly();
    nodes.get(host).onExit().join();
  }

  /** Kills all nodes. What they have acknowledged is on disk. */
  @Override
  public synchronized void close() {
    isClosed = true;
    nodes.keySet().forEach(this::kill);
  }
}
