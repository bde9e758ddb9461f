package dev.troupe.transactions.offsets;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Chooses the read journal, in the same way for the extensions and for the actor protocols. */
@API(status = API.Status.INTERNAL)
public final class ReadJournals {
  /** The read journal of the embedded journal, and the default of each setting that names one. */
  public static final String EMBEDDED = "troupe.read-journal";

  private static final String JOURNAL = "pekko.persistence.journal.plugin";

  private ReadJournals() {}

  /**
   * Returns the value of a setting, or the default journal's read journal if it has its default.
   */
  public static String of(Config config, String key) {
    String named = new Keys(config).text(key);
    return named.equals(EMBEDDED) ? ofDefaultJournal(config).orElse(named) : named;
  }

  /**
   * Returns the read journal of a low-level outbox or view. A setting that names the embedded one
   * has always meant it there.
   */
  public static Optional<String> namedForLowLevel(Config config, String key) {
    var keys = new Keys(config);
    return Optional.of(keys.text(key)).filter(it -> !it.equals(EMBEDDED) || keys.isSet(key));
  }

  /** Returns the read journal that belongs to the default journal, if its name shows that. */
  public static Optional<String> ofDefaultJournal(Config config) {
    String journal = config.getString(JOURNAL);
    if (journal.isEmpty()) {
      return Optional.of(EMBEDDED);
    }
    return Stream.of("read-journal", "query", "queries")
        .map(suffix -> journal.replaceFirst("journal$", suffix))
        .filter(plugin -> !plugin.equals(journal) && config.hasPath(plugin + ".class"))
        .findFirst();
  }

  /**
   * Returns the configuration.
   *
   * @throws SettingsException if the setting has its default, and the default journal has no read
   *     journal that is known
   */
  public static Config requireKnown(Config config, String key) {
    if (config.getString(key).equals(EMBEDDED) && ofDefaultJournal(config).isEmpty()) {
      throw SettingsException.of(
          config, key, "name the read journal of " + config.getString(JOURNAL));
    }
    return config;
  }
}
