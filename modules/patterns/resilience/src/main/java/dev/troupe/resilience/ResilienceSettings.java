package dev.troupe.resilience;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.resilience.breaker.BreakerSettings;
import dev.troupe.resilience.bulkhead.BulkheadSettings;
import dev.troupe.resilience.retry.RetrySettings;
import java.time.Duration;

/**
 * The settings of one dependency under {@code troupe.resilience}; see {@code reference.conf}.
 *
 * @param timeout of one attempt
 * @param reserve the fraction of an attempt's time that is subtracted from the callee's deadline
 */
public record ResilienceSettings(
    RetrySettings retry,
    BreakerSettings circuitBreaker,
    Duration timeout,
    double reserve,
    BulkheadSettings bulkhead) {

  private static final String PATH = "troupe.resilience";
  private static final String DEFAULT = PATH + ".default";

  /**
   * Reads the settings of the named dependency, falling back to {@code default}.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static ResilienceSettings from(Config config, String name) {
    String own = PATH + "." + ConfigUtil.joinPath(name);
    Config defaults = RenamedSettings.apply(config).getConfig(DEFAULT).atPath(own);
    Config all = RenamedSettings.apply(config, own, DEFAULT).withFallback(defaults);
    var keys = new Keys(all);
    return new ResilienceSettings(
        RetrySettings.from(all, own + ".retry"),
        BreakerSettings.from(all, own + ".circuit-breaker"),
        keys.duration(own + ".time-limiter.timeout-duration", Duration.ofMillis(1)),
        keys.number(own + ".time-limiter.reserve", 0, 0.9),
        BulkheadSettings.from(all, own + ".bulkhead"));
  }
}
