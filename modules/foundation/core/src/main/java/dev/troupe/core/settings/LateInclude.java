package dev.troupe.core.settings;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Finds a setting of the application that a later include of Troupe's file overrides. */
@API(status = API.Status.INTERNAL)
public final class LateInclude {
  private static final List<String> NAMES = List.of("troupe.conf", "troupe");

  private interface Source extends Function<ConfigParseOptions, Config> {}

  private LateInclude() {}

  /** Returns the application's own value, if it precedes the include and differs from Troupe's. */
  public static Optional<String> overridden(Config settings, ClassLoader loader, String key) {
    var options = ConfigParseOptions.defaults().setClassLoader(loader);
    return sources(settings, key)
        .flatMap(
            source ->
                find(source, options.setIncluder(new Without(key, null)), key)
                    .filter(own -> !find(source, options, key).equals(Optional.of(own)))
                    .stream())
        .findFirst();
  }

  /** An application may load any resource or file. The origins of its settings name them. */
  private static Stream<Source> sources(Config settings, String key) {
    List<ConfigOrigin> origins =
        settings.hasPath(key) && isTroupes(settings.getValue(key).origin().resource())
            ? settings.entrySet().stream().map(it -> it.getValue().origin()).toList()
            : List.of();
    Stream<Source> resources =
        origins.stream()
            .map(ConfigOrigin::resource)
            .filter(it -> it != null && !isTroupes(it) && !it.endsWith("reference.conf"))
            .distinct()
            .sorted()
            .map(name -> options -> ConfigFactory.parseResources(name, options));
    Stream<Source> files =
        origins.stream()
            .filter(it -> it.resource() == null && it.filename() != null)
            .map(ConfigOrigin::filename)
            .distinct()
            .sorted()
            .map(name -> options -> ConfigFactory.parseFile(new File(name), options));
    return Stream.concat(
        Stream.<Source>of(ConfigFactory::defaultApplication), Stream.concat(resources, files));
  }

  private static boolean isTroupes(@Nullable String resource) {
    return resource != null && NAMES.contains(resource.replaceFirst("^/", ""));
  }

  private static Optional<String> find(Source source, ConfigParseOptions options, String key) {
    try {
      Config config =
          source.apply(options).resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
      return config.hasPath(key) ? Optional.of(config.getString(key)) : Optional.empty();
    } catch (ConfigException unreadable) {
      return Optional.empty(); // The actor system may have got its settings elsewhere.
    }
  }

  /** Includes Troupe's file without one key. */
  private record Without(String key, @Nullable ConfigIncluder fallback)
      implements ConfigIncluder, ConfigIncluderClasspath {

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
      return isTroupes(name) ? included.toConfig().withoutPath(key).root() : included;
    }
  }
}
