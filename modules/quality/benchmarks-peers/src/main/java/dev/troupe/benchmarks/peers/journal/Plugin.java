package dev.troupe.benchmarks.peers.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;

/** An embedded journal. */
enum Plugin {
  TROUPE("Troupe", "one fsync per batch", "pekko.persistence.journal.plugin = troupe.journal"),
  LEVELDB(
      "LevelDB",
      "one fsync per batch",
      """
      pekko.persistence.journal.plugin = pekko.persistence.journal.leveldb
      pekko.persistence.journal.leveldb { dir = "%s/leveldb", fsync = on }
      """),
  TROUPE_UNFORCED(
      "Troupe, `fsync = never`",
      "none",
      "pekko.persistence.journal.plugin = troupe.journal, troupe.journal.fsync = never"),
  H2(
      "H2 by JDBC",
      "none: H2 does not fsync commits",
      """
      pekko.persistence.journal.plugin = jdbc-journal
      jdbc-journal.slick = ${slick}
      slick {
        profile = "slick.jdbc.H2Profile$"
        db {
          url = "jdbc:h2:file:%s/h2;DB_CLOSE_DELAY=-1;WRITE_DELAY=0"
          driver = org.h2.Driver
          user = sa, password = "", numThreads = 8, maxConnections = 8, minConnections = 1
        }
      }
      """),
  MEMORY(
      "in memory",
      "no disk at all",
      "pekko.persistence.journal.plugin = pekko.persistence.journal.inmem");

  /** The name in the results. */
  final String title;

  /** The durability of an acknowledged event. */
  final String durability;

  private final String settings;

  Plugin(String title, String durability, String settings) {
    this.title = title;
    this.durability = durability;
    this.settings = settings;
  }

  private Config config(Path folder) {
    return ConfigFactory.parseString(settings.replace("%s", folder.toString()))
        .withFallback(
            ConfigFactory.parseString(
                """
                troupe.journal { folder = "%s/troupe", reserve = 32MiB }
                pekko { loglevel = ERROR, stdout-loglevel = OFF }
                pekko.coordinated-shutdown.exit-jvm = off
                pekko.loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
                pekko.actor.allow-java-serialization = off
                """
                    .formatted(folder)))
        .withFallback(ConfigFactory.load("troupe-node").withoutPath("pekko.actor.provider"))
        .withFallback(ConfigFactory.load())
        .resolve();
  }

  /** Starts an actor system, and creates the schema if the journal needs one. */
  ActorSystem<?> start(Path folder) throws Exception {
    var system = ActorSystem.create(Behaviors.empty(), "journal", config(folder));
    if (this == H2) {
      SchemaUtils.createIfNotExists(system).toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
    return system;
  }
}
