package dev.troupe.transactions.twophase;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;

/**
 * The settings of {@code troupe.two-phase}; {@code reference.conf} explains each.
 *
 * @param patience the timeout for the votes, and for each request to the group
 * @param inDoubtAfter how long a prepared participant waits before it asks the group
 * @param lifespan the TTL of a decision
 * @param maxDecisions the number of stored decisions at which new transactions are rejected
 * @param snapshotEvery the number of events between a participant's snapshots
 */
public record TwoPhaseSettings(
    Duration patience,
    Duration inDoubtAfter,
    Duration lifespan,
    int maxDecisions,
    int snapshotEvery) {

  private static final String PATH = "troupe.two-phase.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static TwoPhaseSettings from(Config config) {
    var keys = new Keys(config);
    Duration patience = keys.duration(PATH + "timeout", Duration.ofMillis(1));
    // With less, a participant would abort a transaction that its coordinator is still running.
    Duration inDoubtAfter = keys.duration(PATH + "in-doubt-after", patience);
    // A transaction takes up to three timeouts: the lookup, the votes and the decision.
    Duration lifespan = keys.duration(PATH + "decision-ttl", patience.multipliedBy(3));
    return new TwoPhaseSettings(
        patience,
        inDoubtAfter,
        lifespan,
        keys.integer(PATH + "max-decisions", 1, 100_000_000),
        keys.integer(PATH + "snapshot-every", 10, 1_000_000));
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
