package dev.troupe.coordination;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings {@code troupe.coordination}, which {@code reference.conf} documents. The four limits
 * are read only when the group is bootstrapped. From then on they are part of its rules.
 *
 * @param maxEntries the number of entries in each pool
 * @param history the number of key revisions that are retained for watchers
 * @param lease the TTL of a node's leases
 * @param patience the timeout of a request
 * @param maxBytes the estimated heap use of each pool
 * @param historyBytes the estimated heap use of the retained revisions
 * @param jobTimeout how long a worker waits for one attempt at a job
 */
public record CoordinationSettings(
    long maxEntries,
    int history,
    Duration lease,
    Duration patience,
    long maxBytes,
    long historyBytes,
    Duration jobTimeout) {

  private static final String PATH = "troupe.coordination.";

  /** Creates settings with the default limits in bytes and the default job timeout. */
  public CoordinationSettings(long maxEntries, int history, Duration lease, Duration patience) {
    this(maxEntries, history, lease, patience, 32 << 20, 8 << 20, Duration.ofMinutes(15));
  }

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static CoordinationSettings from(Config config) {
    var keys = new Keys(config);
    return new CoordinationSettings(
        keys.integer(PATH + "max-entries", 1, 100_000_000),
        keys.integer(PATH + "history", 1, 10_000_000),
        keys.duration(PATH + "lease-ttl", Duration.ofSeconds(1)),
        keys.duration(PATH + "timeout", Duration.ofMillis(1)),
        keys.integer(PATH + "max-bytes", 1024, Integer.MAX_VALUE),
        keys.integer(PATH + "history-bytes", 1, Integer.MAX_VALUE),
        keys.duration(PATH + "job-timeout", Duration.ofMillis(1)));
  }

  Quota quota() {
    return new Quota(maxEntries, Optional.of(maxBytes), historyBytes, Optional.empty());
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
