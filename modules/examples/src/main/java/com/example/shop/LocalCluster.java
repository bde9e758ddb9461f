package com.example.shop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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
  private final ClassDataArchive archive;
  private final Map<String, Process> nodes = new TreeMap<>();
  private boolean isClosed;

  LocalCluster(Path data, List<String> options) throws IOException {
    this.data = data;
    this.options = options;
    Path cache = Files.createDirectories(Path.of("target", "class-data"));
    this.archive = new ClassDataArchive(cache, System.getProperty("java.class.path"));
    HOSTS.forEach(this::start);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    var cluster = new LocalCluster(Path.of("data"), List.of(args));
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    cluster.archive.learnFrom(cluster.firstNode());
    Thread.currentThread().join(); // until Ctrl-C
  }

  private synchronized Process firstNode() {
    return nodes.get(HOSTS.getFirst());
  }

  private synchronized void start(String host) {
    if (isClosed) {
      return;
    }
    var own = new ArrayList<String>();
    own.add("-Dtroupe.node-name=" + host);
    own.add("-Dtroupe.data-directory=" + data.resolve(host));
    own.addAll(options);
    List<String> command = NodeJvm.command(archive, own);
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
