package dev.troupe.resilience.retry;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The settings of {@link Retry}.
 *
 * @param maxAttempts including the first; at least 1
 * @param budgetRatio the retries that each call adds to the budget
 * @param budgetMost the capacity of the budget
 */
public record RetrySettings(int maxAttempts, Backoff backoff, double budgetRatio, int budgetMost) {

  /**
   * Reads the settings below a path.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static RetrySettings from(Config config, String path) {
    var keys = new Keys(RenamedSettings.apply(config, path, "troupe.resilience.default.retry"));
    Duration first = keys.duration(path + ".wait-duration", Duration.ZERO);
    return new RetrySettings(
        keys.integer(path + ".max-attempts", 1, 1000),
        new Backoff(
            first,
            keys.number(path + ".exponential-backoff-multiplier", 1, 100),
            Collections.max(
                List.of(
                    first, keys.duration(path + ".exponential-max-wait-duration", Duration.ZERO))),
            keys.number(path + ".jitter", 0, 1)),
        keys.number(path + ".budget.ratio", 0, 1000),
        keys.integer(path + ".budget.max-retries", 1, 1_000_000));
  }
}
