package dev.troupe.core.settings;

import com.typesafe.config.Config;

/** An invalid setting. The message names the key, the value, its origin, and the remedy. */
public final class SettingsException extends RuntimeException {

  public SettingsException(String message) {
    super(message);
  }

  /** Rejects the value of {@code key}. {@code remedy} says which values are valid. */
  public static SettingsException of(Config config, String key, String remedy) {
    var value = config.getValue(key);
    return new SettingsException(
        "%s = %s (%s): %s".formatted(key, value.render(), value.origin().description(), remedy));
  }
}
