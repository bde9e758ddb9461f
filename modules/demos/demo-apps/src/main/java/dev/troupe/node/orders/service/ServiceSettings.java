package dev.troupe.node.orders.service;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.settings.Keys;

/**
 * The settings of {@code troupe.shop} that all services share; {@code reference.conf} explains
 * each.
 *
 * @param snapshotEvery events between snapshots
 */
public record ServiceSettings(SessionSettings sessions, int snapshotEvery) {

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static ServiceSettings from(Config config) {
    return new ServiceSettings(
        SessionSettings.from(config, "troupe.shop.sessions"),
        new Keys(config).integer("troupe.shop.snapshot-every", 10, 1_000_000));
  }
}
