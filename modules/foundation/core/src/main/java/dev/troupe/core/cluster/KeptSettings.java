package dev.troupe.core.cluster;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.Keys;

/** Warns of settings of an existing Pekko application that do not go well with the include. */
final class KeptSettings {
  private static final String JOURNAL = "pekko.persistence.journal.plugin";
  private static final String SNAPSHOTS = "pekko.persistence.snapshot-store.plugin";

  private KeptSettings() {}

  static void check(Config config, NodeContext node) {
    if (Contacts.hasTooFewSeeds(config)) {
      node.trace().emit("too-few-seeds", "seeds", new Keys(config).texts(Contacts.SEEDS));
    }
    if (isFromInclude(config, SNAPSHOTS) && !config.getString(JOURNAL).startsWith("troupe.")) {
      node.trace().emit("snapshot-store-inherited", "journal", config.getString(JOURNAL));
    }
  }

  private static boolean isFromInclude(Config config, String key) {
    return config.hasPath(key) && "troupe.conf".equals(config.getValue(key).origin().resource());
  }
}
