package dev.troupe.core.settings;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.util.function.BiFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Config has not skipped the application's settings.
 *
 * <p>Config looks for {@code application}, without an extension. If that file lacks a required
 * include, Config takes the file itself for missing, and a node would start alone with the
 * defaults. It reports the include only for a file that is named with its extension.
 */
@API(status = API.Status.INTERNAL)
public final class ApplicationConf {

  private ApplicationConf() {}

  /**
   * Parses the settings that Config loads by default.
   *
   * @throws SettingsException if {@code application.conf}, the file that replaces it, or a file
   *     that it includes lacks a required include
   */
  public static void check(ClassLoader loader) {
    var options =
        ConfigParseOptions.defaults().setClassLoader(loader).setIncluder(new ByFullName(null));
    try {
      if (ConfigFactory.parseApplicationReplacement(options).isEmpty()) {
        ConfigFactory.parseResources("application.conf", options);
      }
    } catch (ConfigException.IO e) {
      throw new SettingsException(
          "The application's settings require a file that cannot be read (%s), so this node does not start. Correct that include, or add the dependency that has the file"
              .formatted(e.getMessage()));
    }
  }

  /** Also reads each included file by its full name, since Config may skip it in the same way. */
  private record ByFullName(@Nullable ConfigIncluder fallback)
      implements ConfigIncluder, ConfigIncluderClasspath, ConfigIncluderFile {

    /** Config passes its own includer to this method before it parses. */
    @Override
    public ConfigIncluder withFallback(ConfigIncluder standard) {
      return fallback == null ? new ByFullName(standard) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      return include(context, name, requireNonNull(fallback)::include);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
      var standard = (ConfigIncluderClasspath) requireNonNull(fallback);
      return include(context, name, standard::includeResources);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      var standard = (ConfigIncluderFile) requireNonNull(fallback);
      return include(
          context, file.getPath(), (from, name) -> standard.includeFile(from, new File(name)));
    }

    private static ConfigObject include(
        ConfigIncludeContext context,
        String name,
        BiFunction<ConfigIncludeContext, String, ConfigObject> standard) {
      if (!name.endsWith(".conf") && !name.contains("://")) {
        var optional = context.setParseOptions(context.parseOptions().setAllowMissing(true));
        var _ = standard.apply(optional, name + ".conf");
      }
      return standard.apply(context, name);
    }
  }
}
