package dev.troupe.clusterjournal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;

/** The two journals, for the tests that both must pass. */
enum JournalKind {
  EMBEDDED(
      "troupe.read-journal",
      """
      pekko.persistence.journal.plugin = troupe.journal
      pekko.persistence.snapshot-store.plugin = troupe.snapshot-store
      pekko.persistence.state.plugin = troupe.durable-state-store
      troupe.journal { segment-size = 4KiB, checkpoint-interval = 2KiB, cleaner-threshold = 0.9 }
      troupe.durable-state-store { segment-size = 4KiB, checkpoint-interval = 2KiB, cleaner-threshold = 0.5 }
      troupe.cluster-journal.nodes = []
      """),
  /** One node with two groups. */
  CLUSTER(
      "troupe.cluster-read-journal",
      """
      pekko.persistence.state.plugin = troupe.cluster-state-store
      troupe.cluster-read-journal.poll-interval = 20ms
      troupe.cluster-state-store.poll-interval = 20ms
      """);

  final String readJournal;
  private final String settings;

  JournalKind(String readJournal, String settings) {
    this.readJournal = readJournal;
    this.settings = settings;
  }

  /** Returns a configuration with new, empty folders. */
  Config config() {
    return ConfigFactory.parseString(settings).withFallback(TckConfig.in(name()));
  }
}
