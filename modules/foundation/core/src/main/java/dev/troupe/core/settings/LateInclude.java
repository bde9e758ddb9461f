package dev.troupe.core.settings;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Finds a setting of {@code application.conf} that a later include of Troupe's file overrides. */
@API(status = API.Status.INTERNAL)
public final class LateInclude {

  private LateInclude() {}

  /** Returns the application's own value, if it precedes the include and differs from Troupe's. */
  public static Optional<String> overridden(ClassLoader loader, String key) {
    var options = ConfigParseOptions.defaults().setClassLoader(loader);
    Optional<String> effective = find(options, key);
    return find(options.setIncluder(new Without(key, null)), key)
        .filter(own -> !effective.equals(Optional.of(own)));
  }

  private static Optional<String> find(ConfigParseOptions options, String key) {
    try {
      Config config =
          ConfigFactory.defaultApplication(options)
              .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
      return config.hasPath(key) ? Optional.of(config.getString(key)) : Optional.empty();
    } catch (ConfigException unreadable) {
      return Optional.empty(); // The actor system may have got its settings elsewhere.
    }
  }

  /** Includes Troupe's file without one key. */
  private record Without(String key, @Nullable ConfigIncluder fallback)
      implements ConfigIncluder, ConfigIncluderClasspath {
    private static final List<String> NAMES = List.of("troupe.conf", "troupe");

    @Override
    public ConfigIncluder withFallback(ConfigIncluder standard) {
      return fallback == null ? new Without(key, standard) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      return strip(name, requireNonNull(fallback).include(context, name));
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
      var standard = (ConfigIncluderClasspath) requireNonNull(fallback);
      return strip(name, standard.includeResources(context, name));
    }

    private ConfigObject strip(String name, ConfigObject included) {
      return NAMES.contains(name) ? included.toConfig().withoutPath(key).root() : included;
    }
  }
}
