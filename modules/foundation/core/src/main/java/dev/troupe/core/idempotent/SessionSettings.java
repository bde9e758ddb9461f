package dev.troupe.core.idempotent;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import java.time.Duration;

/**
 * The limits of the cache of replies.
 *
 * @param window the minimum time for which a reply is cached; default 1 h
 * @param maxClients the number of clients that are remembered; default 100,000. A further client
 *     evicts the least recently active one, or is rejected while that one has cached replies
 */
public record SessionSettings(Duration window, int maxClients) {

  /**
   * Reads {@code window}, {@code max-retry-duration} and {@code max-clients} below the path.
   *
   * @throws dev.troupe.core.settings.SettingsException if the window is shorter than the time over
   *     which a client may retry, since a late retry would be rejected
   */
  public static SessionSettings from(Config config, String path) {
    var keys = new Keys(RenamedSettings.apply(config, path, "troupe.ledger.sessions"));
    Duration retry = keys.duration(path + ".max-retry-duration", Duration.ZERO);
    Duration window = keys.duration(path + ".window", Duration.ofMillis(1));
    if (window.compareTo(retry) < 0) {
      throw keys.refuse(
          path + ".window",
          "make it at least " + path + ".max-retry-duration = " + retry.toSeconds() + " s");
    }
    return new SessionSettings(window, keys.integer(path + ".max-clients", 1, 10_000_000));
  }
}
