package dev.troupe.clusterjournal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The configuration of Pekko's TCK: a single node that flushes to files often. */
final class TckConfig {

  private TckConfig() {}

  static Config in(String name) {
    Path folder = temporaryFolder(name);
    Map<String, Object> settings =
        Map.ofEntries(
            Map.entry("pekko.persistence.journal.plugin", "troupe.cluster-journal"),
            Map.entry("pekko.persistence.snapshot-store.plugin", "troupe.cluster-snapshot-store"),
            Map.entry("pekko.actor.allow-java-serialization", "on"),
            Map.entry("pekko.actor.warn-about-java-serializer-usage", "off"),
            Map.entry("pekko.loglevel", "WARNING"),
            Map.entry("pekko.test.single-expect-default", "20s"), // a group has to bootstrap first
            Map.entry("troupe.cluster-journal.nodes", List.of("only")),
            Map.entry("troupe.cluster-journal.node", "only"),
            Map.entry("troupe.cluster-journal.replication-factor", 1),
            Map.entry("troupe.cluster-journal.groups", 2),
            Map.entry("troupe.cluster-journal.snapshot-every", "4KiB"),
            Map.entry("troupe.cluster-journal.folder", folder.resolve("files").toString()),
            Map.entry("troupe.durable-state-store.folder", folder.resolve("states").toString()),
            Map.entry("troupe.journal.folder", folder.resolve("journal").toString()),
            Map.entry("troupe.snapshot-store.folder", folder.resolve("snapshots").toString()));
    return ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load());
  }

  private static Path temporaryFolder(String name) {
    try {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target")), name);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
