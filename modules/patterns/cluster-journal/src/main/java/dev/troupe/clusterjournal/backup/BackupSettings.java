package dev.troupe.clusterjournal.backup;

import com.typesafe.config.Config;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.core.settings.Keys;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The settings {@code backup} and {@code restore-from}; {@code reference.conf} explains them.
 *
 * @param folder empty if this node takes no scheduled backups
 */
@API(status = API.Status.INTERNAL)
public record BackupSettings(
    Optional<Path> folder,
    Duration interval,
    Duration incrementInterval,
    int keep,
    long reserve,
    Path temporaryFolder,
    Optional<Path> restoreFrom,
    Optional<Instant> restoreUntil) {

  private static final String PATH = ClusterJournalSettings.PATH + ".backup";

  /**
   * @throws dev.troupe.core.settings.SettingsException naming the key of a value that cannot work
   */
  public static BackupSettings from(Config config) {
    var keys = new Keys(config);
    return new BackupSettings(
        path(config, PATH + ".folder"),
        keys.duration(PATH + ".interval", Duration.ofSeconds(10)),
        keys.duration(PATH + ".increment-interval", Duration.ofSeconds(1)),
        keys.integer(PATH + ".keep", 1, 100_000),
        config.getBytes(PATH + ".reserve"),
        Path.of(keys.text(PATH + ".temporary-folder")),
        path(config, ClusterJournalSettings.PATH + ".restore-from"),
        until(config));
  }

  private static Optional<Instant> until(Config config) {
    String key = ClusterJournalSettings.PATH + ".restore-until";
    try {
      return Optional.of(config.getString(key).strip())
          .filter(it -> !it.isEmpty())
          .map(it -> OffsetDateTime.parse(it).toInstant());
    } catch (DateTimeParseException e) {
      throw new Keys(config)
          .refuse(key, "give a time with its offset, such as \"2027-01-31T14:05:00Z\"");
    }
  }

  private static Optional<Path> path(Config config, String key) {
    return Optional.of(config.getString(key)).filter(it -> !it.isBlank()).map(Path::of);
  }
}
