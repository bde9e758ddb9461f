package dev.troupe.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Builds the actor system's settings. Spring's properties override {@code application.conf}, which
 * overrides {@code troupe.conf} or, with {@code troupe.production}, {@code troupe-production.conf}.
 */
record SpringSettings(ConfigurableEnvironment environment, ClassLoader loader) {

  /** Spring's own hook closes the context, which stops Troupe before the application's beans. */
  private static final Config NO_SHUTDOWN_HOOKS =
      ConfigFactory.parseMap(
          Map.of(
              "pekko.jvm-shutdown-hooks",
              false,
              "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook",
              false));

  private static final String PHASES = "pekko.coordinated-shutdown.phases";

  /** Spring's properties of these names are not meant for the actor system. */
  private static final Set<String> SECTIONS_OF_SPRING =
      Set.of("spring", "server", "management", "logging", "info");

  Config load() {
    boolean isProduction =
        Binder.get(environment).bind("troupe.production", Boolean.class).orElse(false);
    Config fallback =
        ConfigFactory.parseResources(
                loader, isProduction ? "troupe-production.conf" : "troupe.conf")
            .withFallback(ConfigFactory.defaultReferenceUnresolved(loader));
    Config files =
        // The default would also parse application.properties, without regard to its profiles.
        ConfigFactory.parseApplicationReplacement(loader)
            .orElseGet(() -> ConfigFactory.parseResources(loader, "application.conf"))
            .withFallback(NO_SHUTDOWN_HOOKS)
            .withFallback(fallback);
    // Resolved last, so that a property also reaches the settings that are derived from it.
    Config properties = properties(files, fallback);
    return properties.withFallback(ConfigFactory.systemProperties()).withFallback(files).resolve();
  }

  private Config properties(Config files, Config fallback) {
    // Names are equal whatever their case and dashes, so the known spelling replaces another.
    var settings = new LinkedHashMap<ConfigurationPropertyName, Setting>();
    // The application's file is incomplete if it refers to a property.
    Config partial = files.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
    Config known =
        partial.isResolved()
            ? partial
            : fallback.withFallback(ConfigFactory.systemProperties()).resolve();
    Set<String> libraries = sections(ConfigFactory.defaultReferenceUnresolved(loader));
    for (String written : spelledOutNames(sections(files))) {
      String name = written.replaceFirst("\\[\\d+]$", "");
      Setting setting = Setting.named(name, known);
      // A name that no file has may be an entry of a map, or a typo that Troupe then rejects.
      if (isIn(libraries, name) || hasValue(partial, setting.path())) {
        settings.put(
            ConfigurationPropertyName.adapt(name, '.'),
            name.equals(written) ? setting : new Setting(setting.path(), Setting.Kind.LIST));
      }
    }
    // Most phases have no timeout in any file, so its environment variable would be missed.
    for (String phase : known.getObject(PHASES).keySet()) {
      String path = PHASES + "." + ConfigUtil.joinPath(phase, "timeout");
      settings.put(
          ConfigurationPropertyName.adapt(path, '.'), new Setting(path, Setting.Kind.QUANTITY));
    }
    // Not the application's own settings: Kubernetes, for one, sets REDIS_PORT to a URL.
    for (var it : known.entrySet()) {
      if (isIn(libraries, it.getKey()) && !it.getKey().contains("\"")) {
        settings.put(
            ConfigurationPropertyName.adapt(it.getKey(), '.'),
            Setting.of(it.getKey(), it.getValue()));
      }
    }
    var binder = Binder.get(environment);
    Config all = ConfigFactory.empty();
    for (var it : settings.entrySet()) {
      Optional<?> value = bind(binder, it.getKey(), it.getValue());
      // YAML gives a section without entries an empty value.
      if (value.isPresent()
          && !(value.get().equals("") && isSection(known, it.getValue().path()))) {
        all =
            all.withValue(
                it.getValue().path(),
                ConfigValueFactory.fromAnyRef(value.get(), "Spring's properties"));
      }
    }
    return all;
  }

  private static boolean isSection(Config known, String path) {
    return known.hasPath(path) && known.getValue(path) instanceof ConfigObject;
  }

  /** The binder also finds a setting under the name of an environment variable. */
  private Optional<?> bind(Binder binder, ConfigurationPropertyName name, Setting setting) {
    if (setting.kind() == Setting.Kind.LIST) {
      var list = binder.bind(name, Bindable.listOf(String.class));
      return list.isBound()
          ? Optional.of(list.get().stream().map(it -> text(setting, it)).toList())
          : Optional.empty();
    }
    var one = binder.bind(name, Bindable.of(String.class));
    return one.isBound() ? Optional.of(text(setting, one.get())) : Optional.empty();
  }

  /** The binder keeps a placeholder that it cannot resolve, which would become a folder's name. */
  private String text(Setting setting, String bound) {
    return setting.toHocon(environment.resolveRequiredPlaceholders(bound));
  }

  private TreeSet<String> spelledOutNames(Set<String> sections) {
    var names = new TreeSet<String>();
    for (var source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> it
          && !(source instanceof SystemEnvironmentPropertySource)) {
        List.of(it.getPropertyNames()).stream()
            .filter(name -> isIn(sections, name))
            .forEach(names::add);
      }
    }
    return names;
  }

  private static Set<String> sections(Config config) {
    var names = new TreeSet<>(config.root().keySet());
    names.removeAll(SECTIONS_OF_SPRING);
    return names;
  }

  /** A name without a dot is in no section, so a variable such as PATH changes no setting. */
  private static boolean isIn(Set<String> sections, String name) {
    int dot = name.indexOf('.');
    return dot > 0 && sections.contains(name.substring(0, dot));
  }

  private static boolean hasValue(Config partial, String path) {
    try {
      return partial.hasPathOrNull(path) && !isSection(partial, path);
    } catch (ConfigException.NotResolved refersToAProperty) {
      return true;
    }
  }
}
