package dev.troupe.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The setting that a property of Spring stands for. */
record Setting(String path, Kind kind) {

  /** Text is not converted, since a name may look like a duration. */
  enum Kind {
    LIST,
    QUANTITY,
    /** Its default is {@code on}. It may also accept a quantity. */
    SWITCH,
    TEXT
  }

  /** A part of a property's name: in brackets, or up to the next dot. */
  private static final Pattern PART = Pattern.compile("(?<=\\[)[^]]+|[^.\\[\\]]+");

  /** The maps whose keys are the names of classes. */
  private static final List<String> CLASS_MAPS =
      List.of(
          "migrations",
          "unmarked-versions",
          "serialization-bindings",
          "serialization-identifiers",
          "event-adapter-bindings");

  /** Takes the kind from the setting's default, if it has one. */
  static Setting of(String path, @Nullable ConfigValue like) {
    if (like instanceof ConfigList || path.matches("troupe\\..*\\.zones\\.[^.]+")) {
      return new Setting(path, Kind.LIST);
    } else if (like != null && "on".equals(like.unwrapped())) {
      return new Setting(path, Kind.SWITCH);
    }
    boolean isQuantity =
        like == null
            ? path.startsWith("pekko.")
            : String.valueOf(like.unwrapped()).matches("\\d+(\\.\\d+)? ?[a-zA-Z]*|off|infinite");
    return new Setting(path, isQuantity ? Kind.QUANTITY : Kind.TEXT);
  }

  /** Spells each part of the name as the files do, as far as they know it. */
  static Setting named(String property, Config known) {
    List<String> written = PART.matcher(property).results().map(it -> it.group()).toList();
    var parts = new ArrayList<String>();
    ConfigValue like = known.root();
    for (String next : written) {
      if (parts.size() > 2
          && like instanceof ConfigObject
          && CLASS_MAPS.contains(parts.getLast())) {
        parts.add(String.join(".", written.subList(parts.size(), written.size())));
        return new Setting(ConfigUtil.joinPath(parts), Kind.TEXT);
      }
      Map<String, ConfigValue> section = like instanceof ConfigObject it ? it : Map.of();
      String part = spelling(next, section);
      like =
          parts.equals(List.of("troupe", "replicated-log", "groups"))
              ? known.getValue("troupe.replicated-log")
              : section.getOrDefault(part, section.get("default"));
      parts.add(part);
    }
    return of(ConfigUtil.joinPath(parts), like);
  }

  private static String spelling(String written, Map<String, ConfigValue> section) {
    return section.containsKey(written)
        ? written
        : section.keySet().stream()
            .filter(it -> it.replace("-", "").equalsIgnoreCase(written.replaceAll("[-_]", "")))
            .findAny()
            .orElse(written);
  }

  /** Converts the units that only Spring knows. A value that HOCON accepts keeps its meaning. */
  String toHocon(String value) {
    // A plugin may pass its text on, for example to a JDBC driver.
    boolean isForeignText = kind == Kind.TEXT && !path.matches("(troupe|pekko)\\..*");
    if (value.equals("false") && !isForeignText) {
      return "off"; // YAML turns off into false, which Pekko accepts only for a boolean.
    } else if (kind == Kind.SWITCH && value.equals("true")) {
      return "on";
    } else if (kind == Kind.TEXT || kind == Kind.LIST) {
      return value;
    } else if (value.matches("(?i)P(?=.)(\\d+D)?(T(?=.)(\\d+H)?(\\d+M)?(\\d+(\\.\\d+)?S)?)?")) {
      return Duration.parse(value).toNanos() + "ns";
    } else if (value.matches("\\d+(NS|US|MS|S|M|H|D)")) {
      return value.toLowerCase(Locale.ROOT);
    }
    return value.replaceFirst("^(\\d+) ?KB$", "$1KiB");
  }
}
