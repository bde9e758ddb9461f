package dev.troupe.resilience.bulkhead;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings of a bulkhead, named as in resilience4j.
 *
 * @param queueCapacity how many further calls may wait for a permit
 * @param maxWaitDuration how long each may wait
 */
public record BulkheadSettings(
    int maxConcurrentCalls, int queueCapacity, Duration maxWaitDuration) {

  private static final int MAX = 10_000_000;

  /**
   * Reads the settings below a path.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static BulkheadSettings from(Config config, String path) {
    var keys = new Keys(config);
    return new BulkheadSettings(
        keys.integer(path + ".max-concurrent-calls", 1, MAX),
        keys.integer(path + ".queue-capacity", 0, MAX),
        keys.duration(path + ".max-wait-duration", Duration.ZERO));
  }
}
