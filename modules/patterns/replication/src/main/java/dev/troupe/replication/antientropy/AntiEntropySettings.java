package dev.troupe.replication.antientropy;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings under {@code troupe.anti-entropy}; see {@code reference.conf}.
 *
 * @param every the interval between two comparisons of the same pair of replicas
 * @param bytesPerSecond the rate limit of one node
 * @param tombstones the grace period for which a tombstone is kept at least
 */
public record AntiEntropySettings(Duration every, int bytesPerSecond, Duration tombstones) {

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static AntiEntropySettings from(Config config) {
    var keys = new Keys(config);
    var settings =
        new AntiEntropySettings(
            keys.duration("troupe.anti-entropy.interval", Duration.ofSeconds(1)),
            keys.integer("troupe.anti-entropy.bytes-per-second", 1_000, 2_000_000_000),
            keys.duration("troupe.anti-entropy.tombstone-ttl", Duration.ofSeconds(1)));
    Duration window = keys.duration("troupe.hints.window", Duration.ofMillis(1));
    if (settings.tombstones.compareTo(window) <= 0) {
      throw keys.refuse(
          "troupe.anti-entropy.tombstone-ttl",
          "make it longer than troupe.hints.window, %d s: otherwise a late hint could restore a deleted key"
              .formatted(window.toSeconds()));
    }
    return settings;
  }
}
