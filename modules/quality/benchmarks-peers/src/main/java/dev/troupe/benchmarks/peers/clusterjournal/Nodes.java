package dev.troupe.benchmarks.peers.clusterjournal;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts cluster nodes on this machine. */
final class Nodes {

  private static final String NODE =
      """
      pekko { loglevel = WARNING, actor.provider = cluster, coordinated-shutdown.exit-jvm = off }
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = PORT }
      pekko.cluster.seed-nodes = ["pekko://benchmark@127.0.0.1:SEED"]
      pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
      """;

  /** The cluster journal on Pekko's default dispatchers. */
  static final String UNTUNED =
      """
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.cluster-journal { nodes = [n0, n1, n2], node = NAME, groups = 1, folder = "FOLDER/files" }
      troupe.journal.folder = "FOLDER/journal"
      troupe.snapshot-store.folder = "FOLDER/snapshots"
      """;

  static final String OURS = UNTUNED + "include classpath(\"troupe-journal-threads.conf\")\n";

  private static final String THEIRS =
      """
      pekko.persistence.journal.plugin = jdbc-journal
      jdbc-journal.slick = ${slick}
      slick {
        profile = "slick.jdbc.PostgresProfile$"
        db {
          url = "URL", driver = org.postgresql.Driver
          numThreads = 20, maxConnections = 20, minConnections = 1
        }
      }
      """;

  private Nodes() {}

  /** Returns the settings of a node that uses this database as its journal. */
  static String database(String url) {
    return THEIRS.replace("URL", url);
  }

  /**
   * @param journal the journal's settings
   * @param seed the port of the first node
   */
  static ActorSystem<Void> start(String journal, Path folder, String name, int port, int seed) {
    var own =
        ConfigFactory.parseString(
            (NODE + journal)
                .replace("NAME", name)
                .replace("PORT", "" + port)
                .replace("SEED", "" + seed)
                .replace("FOLDER", folder.resolve(name).toString()));
    return ActorSystem.create(
        Behaviors.empty(), "benchmark", own.withFallback(ConfigFactory.load()).resolve());
  }
}
