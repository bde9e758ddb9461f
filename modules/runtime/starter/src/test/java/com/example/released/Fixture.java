package com.example.released;

import java.util.Locale;

/** The archives that a release writes. Each has the same work, stored in another way. */
enum Fixture {
  /** The data folder of a node with the cluster journal. */
  ROWS,
  /** The data folder of a node with the embedded journal, and without Pekko Cluster. */
  PAGES,
  /** A continuous backup of the cluster journal: a base and its increments. */
  BACKUP;

  String fileName() {
    return name().toLowerCase(Locale.ROOT) + ".zip";
  }

  String settings() {
    return switch (this) {
      case ROWS, BACKUP ->
          """
          include required(classpath("troupe.conf"))
          troupe.cluster-journal.nodes = [n1]
          troupe.coordination.max-bytes = 100000
          """;
      case PAGES ->
          """
          pekko.persistence.journal.plugin = troupe.journal
          pekko.persistence.snapshot-store.plugin = troupe.snapshot-store
          """;
    };
  }
}
