package dev.troupe.membership.phi;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings under {@code troupe.phi}; see {@code reference.conf}.
 *
 * @param distribution the assumed distribution of the intervals
 * @param threshold the phi at which a peer is suspected
 * @param window the number of intervals that are kept
 * @param minDeviation the minimum standard deviation
 * @param acceptablePause additional silence that is tolerated
 * @param firstEstimate the interval assumed before any has been measured
 */
public record PhiSettings(
    Distribution distribution,
    double threshold,
    int window,
    Duration minDeviation,
    Duration acceptablePause,
    Duration firstEstimate) {

  private static final String PATH = "troupe.phi.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static PhiSettings from(Config config) {
    var keys = new Keys(config);
    Duration millisecond = Duration.ofMillis(1);
    return new PhiSettings(
        Distribution.named(keys, PATH + "distribution"),
        keys.number(PATH + "threshold", 0.1, 1000),
        keys.integer(PATH + "window", 10, 100_000),
        keys.duration(PATH + "min-deviation", millisecond),
        keys.duration(PATH + "acceptable-pause", Duration.ZERO),
        keys.duration(PATH + "first-estimate", millisecond));
  }
}
