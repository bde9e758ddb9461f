package dev.troupe.replication.hints;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings under {@code troupe.hints}; see {@code reference.conf}.
 *
 * @param window the maximum age at which a hint is replayed
 * @param maxBytes the maximum size of the hints on disk, per target
 * @param gatherBytes the maximum size of the hints that wait for the disk, per target
 * @param pageHints the maximum number of hints in a page
 * @param pageBytes the size at which a page is full
 * @param outstanding the maximum number of unacknowledged hints in flight, per target
 * @param bytesPerSecond the rate limit of replay, per target
 * @param patience the timeout for an acknowledgement
 * @param retry the delay after a timeout
 * @param handOver how long a leaving node waits for other nodes to take its hints. The sender of
 *     {@link Hints.HandOver} applies it, not this package
 * @param maxMarks the maximum number of individually marked keys, per target
 */
public record HintsSettings(
    Duration window,
    long maxBytes,
    int gatherBytes,
    int pageHints,
    int pageBytes,
    int outstanding,
    int bytesPerSecond,
    Duration patience,
    Duration retry,
    Duration handOver,
    int maxMarks) {

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static HintsSettings from(Config config) {
    var keys = new Keys(config);
    Duration millisecond = Duration.ofMillis(1);
    var settings =
        new HintsSettings(
            keys.duration("troupe.hints.window", millisecond),
            (long) keys.integer("troupe.hints.max-megabytes", 1, 10_000_000) << 20,
            keys.integer("troupe.hints.max-buffered-bytes", 1, 1_000_000_000),
            keys.integer("troupe.hints.page-hints", 1, 100_000),
            keys.integer("troupe.hints.page-bytes", 1, 100_000_000),
            keys.integer("troupe.hints.max-in-flight", 1, 10_000),
            keys.integer("troupe.hints.bytes-per-second", 1_000, 2_000_000_000),
            keys.duration("troupe.hints.timeout", millisecond),
            keys.duration("troupe.hints.retry-interval", millisecond),
            keys.duration("troupe.hints.handover-timeout", Duration.ZERO),
            keys.integer("troupe.hints.max-marks", 0, 100_000));
    if (settings.pageBytes() > settings.maxBytes()) {
      throw keys.refuse(
          "troupe.hints.page-bytes", "make it at most max-megabytes, " + settings.maxBytes());
    }
    return settings;
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
