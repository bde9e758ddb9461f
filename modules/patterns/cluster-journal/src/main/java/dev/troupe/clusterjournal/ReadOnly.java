package dev.troupe.clusterjournal;

import com.typesafe.config.Config;
import java.util.concurrent.CompletableFuture;

/** The setting {@code read-only} of a plugin, with which an actor recovers without a claim. */
final class ReadOnly {

  private static final String KEY = "read-only";

  private ReadOnly() {}

  static boolean isSet(Config plugin) {
    return plugin.hasPath(KEY) && plugin.getBoolean(KEY);
  }

  /** Returns the result of every write and deletion. */
  static <T> CompletableFuture<T> failure() {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException(
            "this plugin is read-only: to write or delete, use troupe.cluster-journal and troupe.cluster-snapshot-store"));
  }
}
