package dev.troupe.core.clock;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings under {@code troupe.clock}; see {@code reference.conf}.
 *
 * @param maxOffset the maximum allowed difference between the clocks of two nodes
 * @param maxError the maximum difference between a clock and the true time
 */
public record ClockSettings(Duration maxOffset, Duration maxError) {

  private static final String PATH = "troupe.clock.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static ClockSettings from(Config config) {
    var keys = new Keys(config);
    return new ClockSettings(
        keys.duration(PATH + "max-offset", Duration.ofMillis(1)),
        keys.duration(PATH + "max-error", Duration.ofNanos(1)));
  }
}
