package dev.troupe.clusterjournal.failover;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings under {@code troupe.cluster-journal.downing}; {@code reference.conf} explains them.
 */
record DowningSettings(
    Duration stableAfter,
    Duration cautiousStableAfter,
    Duration cautiousFor,
    Duration reconnectTimeout,
    Duration exitAfter) {

  private static final String PATH = "troupe.cluster-journal.downing.";

  static DowningSettings from(Config config) {
    var keys = new Keys(config);
    Duration stableAfter = keys.duration(PATH + "stable-after", Duration.ZERO);
    Duration cautious = keys.duration(PATH + "cautious-stable-after", stableAfter);
    return new DowningSettings(
        stableAfter,
        cautious,
        keys.duration(PATH + "cautious-for", Duration.ZERO),
        keys.duration(PATH + "reconnect-timeout", Duration.ZERO),
        keys.duration(PATH + "exit-after", Downer.READ_INTERVAL.multipliedBy(3)));
  }
}
