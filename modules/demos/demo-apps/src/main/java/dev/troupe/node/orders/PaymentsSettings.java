package dev.troupe.node.orders;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.util.List;

/**
 * The settings of {@code troupe.payments}; {@code reference.conf} explains each.
 *
 * @param dailyLimit the maximum total per card and day, in cents
 * @param declined the blocked cards
 */
public record PaymentsSettings(long dailyLimit, List<String> declined) {

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static PaymentsSettings from(Config config) {
    var keys = new Keys(config);
    return new PaymentsSettings(
        keys.integer("troupe.payments.daily-limit", 1, Integer.MAX_VALUE),
        keys.texts("troupe.payments.declined"));
  }
}
