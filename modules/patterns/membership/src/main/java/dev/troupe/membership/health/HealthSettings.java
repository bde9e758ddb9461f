package dev.troupe.membership.health;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.membership.phi.Distribution;
import dev.troupe.membership.phi.PhiSettings;
import java.time.Duration;

/**
 * The settings of the health levels; see {@code reference.conf}.
 *
 * @param phi the detector that decides when a silent peer becomes suspect
 * @param interval the mean time between a peer's heartbeats
 * @param recovery the number of consecutive timely heartbeats that make a peer healthy again
 * @param failAfter how much longer a suspect must stay silent to be marked as failed
 * @param firstContact how long a peer may stay unknown before it becomes suspect
 * @param checkInterval how often the levels are evaluated
 * @param ownPause the delay beyond the check interval that counts as a local pause
 * @param maxPatience the maximum timeout multiplier while this node is unhealthy
 * @param mostFailures the fraction of the peers that may be marked as failed within the window; one
 *     is always allowed
 * @param failureWindow the length of that window
 */
public record HealthSettings(
    PhiSettings phi,
    Duration interval,
    int recovery,
    Duration failAfter,
    Duration firstContact,
    Duration checkInterval,
    Duration ownPause,
    int maxPatience,
    double mostFailures,
    Duration failureWindow) {

  /**
   * Reads the keys under {@code path}, which ends in a dot.
   *
   * @param interval the mean time between a peer's heartbeats
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static HealthSettings from(Config config, String path, Duration interval) {
    String block = path.replaceFirst("\\.$", "");
    var keys = new Keys(RenamedSettings.apply(config, block, "troupe.heartbeat.profiles.default"));
    Duration millisecond = Duration.ofMillis(1);
    var phi =
        new PhiSettings(
            Distribution.named(keys, path + "distribution"),
            keys.number(path + "suspect-phi", 0.1, 1000),
            keys.integer(path + "window", 10, 100_000),
            keys.duration(path + "min-deviation", millisecond),
            keys.duration(path + "acceptable-pause", Duration.ZERO),
            interval);
    Duration failAfter = keys.duration(path + "fail-after", millisecond);
    if (failAfter.compareTo(interval) <= 0) {
      throw keys.refuse(
          path + "fail-after",
          "make it longer than the %d ms between two heartbeats, or no heartbeat can clear a suspect"
              .formatted(interval.toMillis()));
    }
    Duration check = keys.duration(path + "check-interval", millisecond);
    if (check.compareTo(interval) > 0) {
      throw keys.refuse(
          path + "check-interval",
          "make it no longer than the %d ms between two heartbeats".formatted(interval.toMillis()));
    }
    Duration ownPause = keys.duration(path + "own-pause", millisecond);
    if (ownPause.compareTo(interval.plus(phi.acceptablePause())) > 0) {
      throw keys.refuse(
          path + "own-pause",
          "make it no longer than interval plus acceptable-pause, %d ms, or peers are suspected for local pauses"
              .formatted(interval.plus(phi.acceptablePause()).toMillis()));
    }
    return new HealthSettings(
        phi,
        interval,
        keys.integer(path + "recovery-beats", 1, 1000),
        failAfter,
        keys.duration(path + "first-contact", millisecond),
        check,
        ownPause,
        keys.integer(path + "max-timeout-multiplier", 1, 100),
        keys.number(path + "max-failed-fraction", 0, 1),
        keys.duration(path + "failure-window", millisecond));
  }
}
