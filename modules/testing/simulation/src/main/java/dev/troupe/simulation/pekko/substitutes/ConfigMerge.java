package dev.troupe.simulation.pekko.substitutes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigMergeable;
import org.apiguardian.api.API;

/**
 * For every plugin that it starts, Pekko Persistence merges the whole configuration with a copy of
 * itself. That was a tenth of the time of tests that restart nodes often, so {@code CallSites}
 * redirects its merges here.
 */
@API(status = API.Status.INTERNAL)
public final class ConfigMerge {

  private ConfigMerge() {}

  /** Returns the same settings as {@code config.withFallback(fallback)}. */
  public static Config withFallback(Config config, ConfigMergeable fallback) {
    return fallback instanceof Config same && (config == same || config.isEmpty())
        ? same
        : config.withFallback(fallback);
  }
}
