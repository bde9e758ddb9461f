package dev.troupe.transactions.outbox;

import com.typesafe.config.Config;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of {@code troupe.outbox}; {@code reference.conf} explains each.
 *
 * @param timeout of one attempt
 */
record OutboxSettings(
    String readJournal,
    int maxInFlight,
    int maxStragglers,
    int maxWaiting,
    Duration timeout,
    RetryPolicy retries,
    Optional<Duration> retention,
    Duration progressInterval,
    int snapshotEvery,
    int workers) {

  private static final String PATH = "troupe.outbox.";
  private static final int DEFAULT_IN_FLIGHT = 16;

  OutboxSettings with(
      RetryPolicy otherRetries, Optional<Duration> otherRetention, int otherWorkers) {
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        maxStragglers,
        maxWaiting,
        timeout,
        otherRetries,
        otherRetention,
        progressInterval,
        snapshotEvery,
        otherWorkers);
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  static OutboxSettings from(Config config) {
    var keys = new Keys(config);
    Duration least = Duration.ofMillis(1);
    String readJournal = keys.text(PATH + "read-journal");
    if (!config.hasPath(readJournal)) {
      throw keys.refuse(PATH + "read-journal", "name the section of a read journal");
    }
    int maxInFlight = keys.integer(PATH + "max-in-flight", 1, 10_000);
    int autoStragglers = maxInFlight == DEFAULT_IN_FLIGHT ? 1_000 : 0;
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        keys.text(PATH + "max-stragglers").equals("auto")
            ? autoStragglers
            : keys.integer(PATH + "max-stragglers", 0, 1_000_000),
        keys.integer(PATH + "max-waiting", 1, 10_000_000),
        keys.duration(PATH + "timeout", least),
        RetryPolicy.from(config, "troupe.outbox"),
        Optional.empty(),
        keys.duration(PATH + "progress-interval", least),
        keys.integer(PATH + "snapshot-every", 10, 1_000_000),
        1);
  }
}
