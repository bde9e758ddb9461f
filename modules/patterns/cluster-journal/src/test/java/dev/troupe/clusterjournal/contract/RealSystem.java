package dev.troupe.clusterjournal.contract;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;

/** An actor system in real time, with an empty H2 database and an empty folder. */
final class RealSystem implements AutoCloseable {

  /**
   * JDBC's queries do not wait for gaps in their offsets to close: with one connection, events
   * commit in order.
   */
  private static final String SETTINGS =
      """
      pekko { loglevel = OFF, stdout-loglevel = OFF, fail-mixed-versions = off }
      pekko.actor.default-dispatcher.fork-join-executor { parallelism-min = 2, parallelism-max = 2 }
      pekko.persistence {
        journal-plugin-fallback { circuit-breaker { max-failures = 1000000, call-timeout = 1m }, recovery-event-timeout = 1m }
        snapshot-store-plugin-fallback.circuit-breaker { max-failures = 1000000, call-timeout = 1m }
      }
      pekko-persistence-jdbc.shared-databases.slick {
        profile = "slick.jdbc.H2Profile$"
        db { url = "%1$s", driver = org.h2.Driver, numThreads = 1, maxConnections = 1, minConnections = 1, keepAliveConnection = off }
      }
      jdbc-journal { use-shared-db = slick, parallelism = 1, bufferSize = 10000 }
      jdbc-snapshot-store.use-shared-db = slick
      jdbc-read-journal {
        use-shared-db = slick
        refresh-interval = 100ms
        journal-sequence-retrieval { max-tries = 1, query-delay = 30ms, ask-timeout = 1m }
      }
      jdbc-durable-state-store {
        use-shared-db = slick
        refreshInterval = 30ms
        durable-state-sequence-retrieval { max-tries = 1, query-delay = 30ms, ask-timeout = 1m }
      }
      troupe.journal { folder = "%2$s/journal", fsync = never }
      troupe.snapshot-store.folder = "%2$s/snapshots"
      troupe.durable-state-store.folder = "%2$s/states"
      troupe.cluster-journal.folder = "%2$s/cluster-journal"
      """;

  private final Path folder;
  private final ActorSystem system;

  RealSystem(String settings) {
    try {
      folder = Files.createTempDirectory("contract");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var config = ConfigFactory.parseString(SETTINGS.formatted(databaseUrl(), folder) + settings);
    system =
        Adapter.toClassic(
            org.apache.pekko.actor.typed.ActorSystem.create(
                Behaviors.empty(), "contract", ConfigFactory.load(config)));
    await(SchemaUtils.createIfNotExists(system));
  }

  String databaseUrl() {
    return "jdbc:h2:mem:%s;DATABASE_TO_UPPER=false;QUERY_CACHE_SIZE=64"
        .formatted(folder.getFileName());
  }

  ActorSystem system() {
    return system;
  }

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().copy().orTimeout(2, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    system.terminate();
    await(system.getWhenTerminated());
    try (var files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
