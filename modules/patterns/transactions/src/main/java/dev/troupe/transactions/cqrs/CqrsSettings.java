package dev.troupe.transactions.cqrs;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.offsets.ReadJournals;
import java.time.Duration;

/**
 * The settings of {@code troupe.cqrs}; {@code reference.conf} explains each.
 *
 * @param readJournal the plugin id of the read journal
 * @param batch the maximum number of events per transaction
 * @param pause the delay before a retry after a failure
 */
public record CqrsSettings(String readJournal, int batch, Duration pause) {

  private static final String PATH = "troupe.cqrs.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static CqrsSettings from(Config config) {
    var keys = new Keys(config);
    String readJournal = ReadJournals.of(config, PATH + "read-journal");
    if (!config.hasPath(readJournal)) {
      throw keys.refuse(
          PATH + "read-journal", "there is no such section: troupe.read-journal is one");
    }
    return new CqrsSettings(
        readJournal,
        keys.integer(PATH + "batch-size", 1, 1_000_000),
        keys.duration(PATH + "retry-interval", Duration.ofMillis(1)));
  }
}
