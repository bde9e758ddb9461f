package dev.troupe.node.orders;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.List;

/**
 * The settings of {@code troupe.shipping}; {@code reference.conf} explains each.
 *
 * @param unreachable no carrier serves an address that contains one of these strings
 * @param fastest the minimum time to pack and hand over a parcel
 * @param slowest the maximum time
 */
public record ShippingSettings(List<String> unreachable, Duration fastest, Duration slowest) {

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static ShippingSettings from(Config config) {
    var keys = new Keys(config);
    Duration fastest = keys.duration("troupe.shipping.min-duration", Duration.ZERO);
    return new ShippingSettings(
        keys.texts("troupe.shipping.unreachable"),
        fastest,
        keys.duration("troupe.shipping.max-duration", fastest));
  }
}
