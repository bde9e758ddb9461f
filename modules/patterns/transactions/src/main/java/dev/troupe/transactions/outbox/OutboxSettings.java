package dev.troupe.transactions.outbox;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.resilience.retry.Backoff;
import java.time.Duration;

/**
 * The settings of {@code troupe.outbox}; {@code reference.conf} explains each.
 *
 * @param timeout of one attempt
 */
record OutboxSettings(
    String readJournal,
    int maxInFlight,
    int maxWaiting,
    Duration timeout,
    int maxAttempts,
    Backoff backoff,
    Duration progressInterval,
    int snapshotEvery) {

  private static final String PATH = "troupe.outbox.";

  OutboxSettings withUnlimitedAttempts() {
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        maxWaiting,
        timeout,
        Integer.MAX_VALUE,
        backoff,
        progressInterval,
        snapshotEvery);
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  static OutboxSettings from(Config config) {
    var keys = new Keys(config);
    Duration least = Duration.ofMillis(1);
    Duration first = keys.duration(PATH + "wait-duration", least);
    String readJournal = keys.text(PATH + "read-journal");
    if (!config.hasPath(readJournal)) {
      throw keys.refuse(PATH + "read-journal", "name the section of a read journal");
    }
    return new OutboxSettings(
        readJournal,
        keys.integer(PATH + "max-in-flight", 1, 10_000),
        keys.integer(PATH + "max-waiting", 1, 10_000_000),
        keys.duration(PATH + "timeout", least),
        keys.integer(PATH + "max-attempts", 1, 1_000_000_000),
        new Backoff(
            first,
            keys.number(PATH + "exponential-backoff-multiplier", 1, 100),
            keys.duration(PATH + "exponential-max-wait-duration", first),
            keys.number(PATH + "jitter", 0, 1)),
        keys.duration(PATH + "progress-interval", least),
        keys.integer(PATH + "snapshot-every", 10, 1_000_000));
  }
}
