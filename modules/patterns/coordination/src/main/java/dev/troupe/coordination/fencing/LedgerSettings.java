package dev.troupe.coordination.fencing;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings {@code troupe.ledger}, which {@code reference.conf} documents.
 *
 * @param maxDue new submissions are rejected while this many invoices are due
 * @deprecated the ledger is a demo. Protect your own resource with {@link Fence} or {@link
 *     SqlFence}
 */
@Deprecated
public record LedgerSettings(SessionSettings sessions, int maxDue) {

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static LedgerSettings from(Config config) {
    var keys = new Keys(config);
    return new LedgerSettings(
        SessionSettings.from(config, "troupe.ledger.sessions"),
        keys.integer("troupe.ledger.max-due", 1, 10_000_000));
  }

  /**
   * Returns the limits that all members must share, for {@code ReplicatedLogSettings.withLimits}.
   */
  public SortedMap<String, Long> limits() {
    var limits = new TreeMap<String, Long>();
    limits.put("sessions-window-ms", sessions.window().toMillis());
    limits.put("sessions-max-clients", (long) sessions.maxClients());
    limits.put("max-due", (long) maxDue);
    return limits;
  }

  /** Returns these settings, overridden by the group's rules. */
  LedgerSettings limitedBy(SortedMap<String, Long> limits) {
    var own = limits();
    own.putAll(limits);
    return new LedgerSettings(
        new SessionSettings(
            Duration.ofMillis(own.get("sessions-window-ms")),
            own.get("sessions-max-clients").intValue()),
        own.get("max-due").intValue());
  }
}
