package dev.troupe.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dev.troupe.core.settings.RenamedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes Troupe's settings, so that an IDE completes them. Each build runs it on the {@code
 * reference.conf} files.
 */
final class SettingsMetadata {

  /** An entry of {@code spring-configuration-metadata.json}. */
  record Property(String name, String type, String description, @Nullable Object defaultValue) {}

  private final Config reference = ConfigFactory.parseResources("reference.conf");

  /** Writes the file that the only argument names. */
  public static void main(String[] args) throws IOException {
    Files.writeString(Path.of(args[0]), new SettingsMetadata().json());
  }

  String json() throws IOException {
    return new ObjectMapper().writeValueAsString(Map.of("properties", properties()));
  }

  List<Property> properties() {
    Config defaults = ConfigFactory.parseResources("troupe.conf").withFallback(reference).resolve();
    return below("troupe", defaults.getValue("troupe")).toList();
  }

  private Stream<Property> below(String path, ConfigValue value) {
    if (value instanceof ConfigObject section && !section.isEmpty()) {
      return section.entrySet().stream()
          .filter(it -> it.getKey().matches("[a-z0-9-]+"))
          .sorted(Map.Entry.comparingByKey())
          .flatMap(it -> below(path + "." + it.getKey(), it.getValue()));
    } else if (RenamedSettings.isFormerDefault(value)) {
      return Stream.empty();
    }
    List<String> comments = declaration(path).orElse(value).origin().comments();
    String description = comments.stream().map(String::strip).collect(Collectors.joining(" "));
    Object shown = value instanceof ConfigObject ? null : value.unwrapped();
    return Stream.of(new Property(path, typeOf(value), description, shown));
  }

  /** Returns the unresolved value, since a resolved one has the comment of what it refers to. */
  private Optional<ConfigValue> declaration(String path) {
    ConfigValue value = reference.root();
    try {
      for (String key : ConfigUtil.splitPath(path)) {
        value = value instanceof ConfigObject section ? section.get(key) : null;
      }
    } catch (ConfigException.NotResolved inheritedSection) {
      return Optional.empty();
    }
    return Optional.ofNullable(value);
  }

  /** A narrower type would make an IDE reject values such as {@code auto} or {@code 4MiB}. */
  private static String typeOf(ConfigValue value) {
    return switch (value.valueType()) {
      case OBJECT -> "java.util.Map<java.lang.String,java.lang.Object>";
      case LIST -> "java.util.List<java.lang.String>";
      case BOOLEAN -> "java.lang.Boolean";
      case NUMBER, STRING, NULL -> "java.lang.String";
    };
  }
}
