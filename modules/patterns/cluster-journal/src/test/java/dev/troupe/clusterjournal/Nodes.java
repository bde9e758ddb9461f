package dev.troupe.clusterjournal;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A real cluster in this JVM, whose nodes have settings and folders of their own. */
final class Nodes implements AutoCloseable {

  private static final String COMMON =
      """
      include classpath("troupe-journal-threads.conf")
      pekko { loglevel = WARNING, actor.provider = cluster, coordinated-shutdown.exit-jvm = off }
      pekko.remote.artery.canonical.hostname = "127.0.0.1"
      pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      """;

  private final Path folder;
  private final int groups;
  private final Map<String, ActorSystem<Void>> systems = new TreeMap<>();
  private int seed;

  Nodes(Path folder, int groups) {
    this.folder = folder;
    this.groups = groups;
  }

  /**
   * @param nodes the value of the setting {@code nodes}
   */
  ActorSystem<Void> start(String name, String... nodes) throws IOException {
    int port = freePort();
    seed = seed == 0 ? port : seed;
    Path own = folder.resolve(name);
    var settings =
        Map.of(
            "pekko.remote.artery.canonical.port", port,
            "pekko.cluster.seed-nodes", List.of("pekko://nodes@127.0.0.1:" + seed),
            "troupe.cluster-journal.groups", groups,
            "troupe.cluster-journal.nodes", List.of(nodes),
            "troupe.cluster-journal.node", name,
            "troupe.cluster-journal.folder", own.resolve("files").toString(),
            "troupe.journal.folder", own.resolve("journal").toString(),
            "troupe.snapshot-store.folder", own.resolve("snapshots").toString());
    var config =
        ConfigFactory.parseMap(settings)
            .withFallback(ConfigFactory.parseString(COMMON))
            .withFallback(ConfigFactory.load())
            .resolve();
    var system = ActorSystem.<Void>create(Behaviors.empty(), "nodes", config);
    systems.put(name, system);
    return system;
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static void stop(ActorSystem<?> system) throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get();
  }

  void stop(String name) throws Exception {
    stop(systems.get(name));
  }

  @Override
  public void close() throws Exception {
    for (var system : systems.values()) {
      stop(system);
    }
  }
}
