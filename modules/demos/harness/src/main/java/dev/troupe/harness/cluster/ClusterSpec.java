package dev.troupe.harness.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The specification of a cluster. Start from {@link #of} and change what differs.
 *
 * @param nodes the nodes, in the order of their addresses
 * @param runFolder the parent of the nodes' folders; created if missing
 * @param mainClass a node's main class, which gets the path of its configuration file as its
 *     argument
 * @param extra settings for every node; the launcher's own settings override them
 * @param jvmFlags the flags of every node's JVM
 * @param httpPort the port of every node's HTTP API, on the node's own address
 * @param startLimit how long {@link ClusterWorld#start} waits for all nodes to be ready
 * @param archiveCache the folder of a class-data archive for faster startup, one per application;
 *     empty for none
 * @param baseConfig the resource with the settings that all others override
 */
public record ClusterSpec(
    List<NodeSpec> nodes,
    Path runFolder,
    String mainClass,
    Config extra,
    List<String> jvmFlags,
    int httpPort,
    Duration startLimit,
    Optional<Path> archiveCache,
    String baseConfig) {

  /**
   * Flags for many small JVMs on few cores. The compile threshold is doubled, because the JIT
   * compiler takes a third of the startup time. The trust store is disabled, because pekko-http
   * reads it even without TLS. The common pool has parallelism 2, because with 1 it creates a
   * thread for each completion of an ask.
   */
  public static final List<String> DEFAULT_JVM_FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=2",
          "-Djavax.net.ssl.trustStore=NONE",
          "-Xmx128m",
          "-XX:+ExitOnOutOfMemoryError",
          "-Xss512k",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2");

  /** Limited by the addresses in the run's network. */
  static final int MAX_NODES = 200;

  public ClusterSpec {
    nodes = List.copyOf(nodes);
    jvmFlags = List.copyOf(jvmFlags);
    if (nodes.isEmpty() || nodes.size() > MAX_NODES) {
      throw new IllegalArgumentException(
          "A cluster has 1 to " + MAX_NODES + " nodes, not " + nodes.size());
    }
    if (nodes.stream().map(NodeSpec::id).distinct().count() < nodes.size()) {
      throw new IllegalArgumentException("Two nodes share an id: " + nodes);
    }
    if (httpPort < 1 || httpPort > 65_535) {
      throw new IllegalArgumentException("An HTTP port is 1 to 65535, not " + httpPort);
    }
  }

  /** Nodes with the defaults: HTTP on 8080, 30 s to start, no archive, no extra settings. */
  public static ClusterSpec of(Path runFolder, String mainClass, List<NodeSpec> nodes) {
    return new ClusterSpec(
        nodes,
        runFolder,
        mainClass,
        ConfigFactory.empty(),
        DEFAULT_JVM_FLAGS,
        8080,
        Duration.ofSeconds(30),
        Optional.empty(),
        "troupe-loopback.conf");
  }

  public ClusterSpec withRunFolder(Path folder) {
    return new ClusterSpec(
        nodes, folder, mainClass, extra, jvmFlags, httpPort, startLimit, archiveCache, baseConfig);
  }

  public ClusterSpec withExtra(Config settings) {
    return new ClusterSpec(
        nodes,
        runFolder,
        mainClass,
        settings,
        jvmFlags,
        httpPort,
        startLimit,
        archiveCache,
        baseConfig);
  }

  public ClusterSpec withJvmFlags(List<String> flags) {
    return new ClusterSpec(
        nodes, runFolder, mainClass, extra, flags, httpPort, startLimit, archiveCache, baseConfig);
  }

  /** Adds the flags with which nodes use the logging configuration of this process. */
  public ClusterSpec withLauncherLogging() {
    var flags = new ArrayList<>(jvmFlags);
    String logback = System.getProperty("logback.configurationFile");
    if (logback != null) {
      // Nodes have working directories of their own.
      Path file = Path.of(logback).toAbsolutePath();
      flags.add("-Dlogback.configurationFile=" + (Files.exists(file) ? file : logback));
    }
    flags.add("--sun-misc-unsafe-memory-access=allow"); // Pekko's use of it causes a warning.
    return withJvmFlags(flags);
  }

  public ClusterSpec withHttpPort(int port) {
    return new ClusterSpec(
        nodes, runFolder, mainClass, extra, jvmFlags, port, startLimit, archiveCache, baseConfig);
  }

  public ClusterSpec withStartLimit(Duration limit) {
    return new ClusterSpec(
        nodes, runFolder, mainClass, extra, jvmFlags, httpPort, limit, archiveCache, baseConfig);
  }

  public ClusterSpec withArchiveCache(Optional<Path> cache) {
    return new ClusterSpec(
        nodes, runFolder, mainClass, extra, jvmFlags, httpPort, startLimit, cache, baseConfig);
  }

  public ClusterSpec withBaseConfig(String resource) {
    return new ClusterSpec(
        nodes, runFolder, mainClass, extra, jvmFlags, httpPort, startLimit, archiveCache, resource);
  }
}
