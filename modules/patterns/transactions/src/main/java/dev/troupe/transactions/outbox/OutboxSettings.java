package dev.troupe.transactions.outbox;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.settings.Keys;
import dev.troupe.transactions.offsets.ReadJournals;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The settings of {@code troupe.outbox}; {@code reference.conf} explains each.
 *
 * @param timeout of the deadline that a sink gets
 * @param callTimeout after which the application's code is interrupted
 * @param skipsBefore a new outbox skips the events that were persisted before this time
 */
record OutboxSettings(
    String readJournal,
    int maxInFlight,
    int maxStragglers,
    int maxWaiting,
    Duration timeout,
    Duration callTimeout,
    RetryPolicy retries,
    Optional<Duration> retention,
    Duration progressInterval,
    int snapshotEvery,
    int workers,
    Optional<Instant> skipsBefore) {

  private static final String PATH = "troupe.outbox.";
  private static final int DEFAULT_IN_FLIGHT = 16;
  private static final Duration DEFAULT_CALL_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration STRAGGLER_AFTER = Duration.ofSeconds(2);

  /** A function that is called one at a time holds up other keys for at most this long. */
  static final Duration TURN = Duration.ofMillis(500);

  CallLimit limit() {
    return new CallLimit(maxInFlight * workers, maxStragglers, STRAGGLER_AFTER);
  }

  OutboxSettings with(
      RetryPolicy otherRetries, Optional<Duration> otherRetention, int otherWorkers) {
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        maxStragglers,
        maxWaiting,
        timeout,
        callTimeout,
        otherRetries,
        otherRetention,
        progressInterval,
        snapshotEvery,
        otherWorkers,
        skipsBefore);
  }

  OutboxSettings skippingBefore(Instant time) {
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        maxStragglers,
        maxWaiting,
        timeout,
        callTimeout,
        retries,
        retention,
        progressInterval,
        snapshotEvery,
        workers,
        Optional.of(time));
  }

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  static OutboxSettings from(Config config) {
    var keys = new Keys(config);
    Duration least = Duration.ofMillis(1);
    String readJournal = ReadJournals.of(config, PATH + "read-journal");
    if (!config.hasPath(readJournal)) {
      throw keys.refuse(PATH + "read-journal", "name the section of a read journal");
    }
    int maxInFlight = keys.integer(PATH + "max-in-flight", 1, 10_000);
    int autoStragglers =
        maxInFlight == DEFAULT_IN_FLIGHT && !keys.isSet(PATH + "max-in-flight") ? 1_000 : 0;
    Duration timeout = Actors.capped(keys.duration(PATH + "timeout", least));
    return new OutboxSettings(
        readJournal,
        maxInFlight,
        keys.text(PATH + "max-stragglers").equals("auto")
            ? autoStragglers
            : keys.integer(PATH + "max-stragglers", 0, 1_000_000),
        keys.integer(PATH + "max-waiting", 1, 10_000_000),
        timeout,
        keys.isSet(PATH + "timeout")
            ? timeout
            : Collections.max(List.of(timeout, DEFAULT_CALL_TIMEOUT)),
        RetryPolicy.from(config, "troupe.outbox"),
        Optional.empty(),
        keys.duration(PATH + "progress-interval", least),
        keys.integer(PATH + "snapshot-every", 10, 1_000_000),
        1,
        Optional.empty());
  }
}
