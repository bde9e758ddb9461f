package dev.troupe.benchmarks.failover;

import dev.troupe.benchmarks.load.ChildJvm;
import dev.troupe.benchmarks.log.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Kills each of three JVMs in turn, and prints the time until all entities accept writes again. The
 * arguments are a new folder, the kills per profile, and the minutes of full load that follow. It
 * exits with 1 if a node exits under that load. The nodes use 127.0.0.1 to 127.0.0.3.
 */
public final class FailoverMain implements AutoCloseable {

  private static final int NODES = 3;

  /** Longer than {@code troupe.cluster-journal.downing.cautious-for}. */
  private static final Duration IDLE = Duration.ofSeconds(12);

  private static final String FAILOVER = "include required(classpath(\"troupe-failover.conf\"))";
  private static final String DEFAULTS =
      "pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider";

  private static final String SETTINGS =
      """
      include required(classpath("troupe-few-threads.conf"))
      %1$s
      pekko { actor.provider = cluster, coordinated-shutdown.exit-jvm = on }
      pekko.remote.artery.canonical { hostname = "127.0.0.%2$d", port = %3$d }
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.cluster.formation = on
      troupe.cluster-journal { nodes = ["127.0.0.1", "127.0.0.2", "127.0.0.3"], groups = 1, folder = "%4$s/files" }
      troupe.journal.folder = "%4$s/journal"
      troupe.snapshot-store.folder = "%4$s/snapshots"
      """;

  private final List<Path> settings = new ArrayList<>();
  private final List<ChildJvm> nodes = new ArrayList<>();

  private FailoverMain(Path folder, String profile) throws IOException {
    int port = Loopback.freePorts(1).getFirst();
    for (int i = 0; i < NODES; i++) {
      Path own = Files.createDirectories(folder.resolve("node-" + (i + 1))).toAbsolutePath();
      String text = SETTINGS.formatted(profile, i + 1, port, own);
      settings.add(Files.writeString(own.resolve("node.conf"), text));
      nodes.add(start(i));
    }
  }

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    int kills = Integer.parseInt(arguments[1]);
    var load = Duration.ofSeconds(Math.round(60 * Double.parseDouble(arguments[2])));
    int downed;
    try (var cluster = new FailoverMain(folder.resolve("failover"), FAILOVER)) {
      cluster.measure("troupe-failover.conf", kills);
      downed = load.isZero() ? 0 : cluster.load(load);
    }
    try (var cluster = new FailoverMain(folder.resolve("defaults"), DEFAULTS)) {
      cluster.measure("Pekko's defaults", kills);
    }
    System.exit(downed == 0 ? 0 : 1);
  }

  private ChildJvm start(int node) throws IOException {
    return new ChildJvm(List.of(), FailoverNode.class, settings.get(node));
  }

  private void awaitService() throws IOException, InterruptedException {
    for (ChildJvm node : nodes) {
      while (node.ask("members") < NODES) {
        Thread.sleep(200);
      }
    }
    for (ChildJvm node : nodes) {
      node.ask("write-all");
    }
  }

  private void measure(String profile, int kills) throws IOException, InterruptedException {
    var seconds = new ArrayList<Double>();
    for (int i = 0; i < kills; i++) {
      int victim = i % NODES;
      ChildJvm survivor = nodes.get((victim + 1) % NODES);
      awaitService();
      Thread.sleep(IDLE); // a rebalance also gives the restarted node shards meanwhile
      awaitService();
      long start = System.nanoTime();
      nodes.get(victim).close();
      survivor.ask("write-all");
      seconds.add(Math.round((System.nanoTime() - start) / 1e8) / 10.0);
      nodes.set(victim, start(victim));
    }
    if (kills > 0) {
      var sorted = seconds.stream().sorted().toList();
      System.out.printf(
          "%s: all %d entities accept writes %.1f s after kill -9 (median of %s)%n",
          profile, FailoverNode.ENTITIES, sorted.get(kills / 2), seconds);
    }
  }

  /** Returns the number of nodes that have exited, as a downed node does. */
  private int load(Duration time) throws IOException, InterruptedException {
    awaitService();
    nodes.forEach(node -> node.tell("load " + time.toSeconds()));
    double rate = 0;
    int downed = 0;
    for (ChildJvm node : nodes) {
      try {
        rate += node.answer();
      } catch (IOException exited) {
        downed++;
      }
    }
    System.out.printf(
        "%d s of full load: %.0f writes per second, %d nodes downed%n",
        time.toSeconds(), rate, downed);
    return downed;
  }

  @Override
  public void close() {
    nodes.forEach(ChildJvm::close);
  }
}
