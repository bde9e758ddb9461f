package dev.troupe.core.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Reads and validates settings, with errors that name the key. Keys are full paths. */
@API(status = API.Status.INTERNAL)
public final class Keys {

  private static final String IDEMPOTENCY_TTL = "troupe.idempotency-ttl";
  private static final String RETENTION = "troupe.coordination.jobs.dead-letter-retention";

  /** The default retries take three days if each attempt hangs for two minutes. */
  private static final Duration RETRIES = Duration.ofDays(4);

  /** The default TTL of version 0.5. */
  @API(status = API.Status.INTERNAL)
  public static final Duration EARLIER_IDEMPOTENCY_TTL = Duration.ofHours(48);

  private final Config config;

  /**
   * @throws SettingsException if there is an unknown key under {@code troupe}, or a setting has
   *     different values under its current and its former name
   */
  public Keys(Config config) {
    KnownKeys.check(config);
    this.config = RenamedSettings.apply(config);
  }

  /** Returns the configuration, with all values under their current names. */
  public Config config() {
    return config;
  }

  /** Reads a duration of at least {@code least}. */
  public Duration duration(String key, Duration least) {
    Duration value = read(key, config::getDuration);
    if (value.compareTo(least) < 0) {
      throw SettingsException.of(config, key, "use " + least.toMillis() + " ms or more");
    }
    return value;
  }

  /** Reads an integer from {@code least} to {@code max}, inclusive. */
  public int integer(String key, int least, int max) {
    int value = read(key, config::getInt);
    if (value < least || value > max) {
      throw SettingsException.of(config, key, "use a whole number from " + least + " to " + max);
    }
    return value;
  }

  /** Reads a number from {@code least} to {@code max}, inclusive. */
  public double number(String key, double least, double max) {
    double value = read(key, config::getDouble);
    if (!(value >= least && value <= max)) {
      throw SettingsException.of(config, key, "use a number from " + least + " to " + max);
    }
    return value;
  }

  /** Reads a string that is not blank. */
  public String text(String key) {
    String value = read(key, config::getString);
    if (value.isBlank()) {
      throw SettingsException.of(config, key, "give it a value");
    }
    return value;
  }

  /** Reads a string that must be one of these words. */
  public String choice(String key, String... words) {
    String value = read(key, config::getString);
    if (!List.of(words).contains(value)) {
      throw SettingsException.of(config, key, "use " + String.join(" or ", words));
    }
    return value;
  }

  public List<String> texts(String key) {
    return List.copyOf(read(key, config::getStringList));
  }

  /** Returns whether the application sets a key, even if to its default. */
  public boolean isSet(String key) {
    return !"reference.conf".equals(config.getValue(key).origin().resource());
  }

  /** Returns {@code troupe.idempotency-ttl}. Unless it is set, it outlasts dead jobs. */
  @API(status = API.Status.INTERNAL)
  public Duration idempotencyTtl() {
    Duration ttl = duration(IDEMPOTENCY_TTL, Duration.ofSeconds(1));
    if (isSet(IDEMPOTENCY_TTL) || !config.hasPath(RETENTION)) {
      return ttl;
    }
    return Collections.max(List.of(ttl, read(RETENTION, config::getDuration).plus(RETRIES)));
  }

  /**
   * Returns the TTL of a kind of key that also has an older setting. Whichever of the two is set
   * applies, and the longer if both are.
   */
  @API(status = API.Status.INTERNAL)
  public Duration idempotencyTtl(String own, Duration least) {
    Duration common = idempotencyTtl();
    if (!isSet(own)) {
      return common;
    }
    Duration chosen = duration(own, least);
    return isSet(IDEMPOTENCY_TTL) && common.compareTo(chosen) > 0 ? common : chosen;
  }

  public boolean flag(String key) {
    return read(key, config::getBoolean);
  }

  /** Creates a value from a setting, and rejects the key if that argument is illegal. */
  public <T> T validated(String key, Supplier<T> create) {
    try {
      return create.get();
    } catch (IllegalArgumentException e) {
      throw refuse(key, e.getMessage());
    }
  }

  /** Returns an exception that rejects the key's value and states the remedy. */
  public SettingsException refuse(String key, String remedy) {
    return SettingsException.of(config, key, remedy);
  }

  private <T> T read(String key, java.util.function.Function<String, T> getter) {
    try {
      return getter.apply(key);
    } catch (ConfigException.Missing e) {
      throw new SettingsException(key + " is not set: give it a value");
    } catch (ConfigException e) {
      throw new SettingsException(key + " cannot be read: " + e.getMessage());
    }
  }
}
