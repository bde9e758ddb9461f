package dev.troupe.spring;

import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;

/** Finds the settings that a test has chosen, as opposed to the application or the machine. */
record TestSettings(ConfigurableEnvironment environment, ClassLoader loader) {

  /** The roots of test resources on the class paths of Maven, Gradle and the IDEs. */
  private static final Pattern TEST_ROOT =
      Pattern.compile(
          "/(test-classes|resources/(test|\\w+Test)|(out|bin)/test|src/test/resources)/"
              + "|-(tests|test-fixtures)\\.jar!/");

  /** Returns whether the value that takes effect is the test's. */
  boolean has(String path) {
    return property(path).map(this::isOfTest).orElseGet(() -> isInTestConf(path));
  }

  <T> Optional<T> value(String path, Class<T> type) {
    if (!has(path)) {
      return Optional.empty();
    }
    String text =
        property(path)
            .map(it -> environment.resolveRequiredPlaceholders(it.getValue().toString()))
            .orElseGet(() -> new SpringSettings(environment, loader).load().getString(path));
    return Optional.ofNullable(environment.getConversionService().convert(text, type));
  }

  private Optional<ConfigurationProperty> property(String path) {
    for (var source : ConfigurationPropertySources.get(environment)) {
      for (String name : List.of(path, path + "[0]")) {
        var found = source.getConfigurationProperty(ConfigurationPropertyName.of(name));
        if (found != null) {
          return Optional.of(found);
        }
      }
    }
    return Optional.empty();
  }

  private boolean isOfTest(ConfigurationProperty property) {
    if (!(property.getOrigin() instanceof PropertySourceOrigin origin)) {
      return false;
    }
    if (origin.getOrigin() instanceof TextResourceOrigin file) {
      return file.getResource() != null && isTestResource(urlOf(file.getResource()));
    }
    // The application's @PropertySource files, unlike the test's, rank below the environment.
    var sources = environment.getPropertySources();
    return sources.precedenceOf(origin.getPropertySource())
        < sources.precedenceOf(PropertySource.named(SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME));
  }

  private boolean isInTestConf(String path) {
    // Config.getValue would fail for a value with a substitution.
    ConfigValue value =
        ConfigFactory.parseApplicationReplacement(loader)
            .orElseGet(() -> ConfigFactory.parseResources(loader, "application.conf"))
            .root();
    for (String key : ConfigUtil.splitPath(path)) {
      value = value instanceof ConfigObject section ? section.get(key) : null;
    }
    return value != null && isTestResource(value.origin().url());
  }

  private static @Nullable URL urlOf(Resource resource) {
    try {
      return resource.getURL();
    } catch (IOException notAFile) {
      return null;
    }
  }

  private static boolean isTestResource(@Nullable URL url) {
    return url != null && TEST_ROOT.matcher(url.toString()).find();
  }
}
