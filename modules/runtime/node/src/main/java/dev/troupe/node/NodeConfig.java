package dev.troupe.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.KnownKeys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.text.NotUtf8Exception;
import dev.troupe.text.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Loads a node's configuration: the file, then Troupe's defaults for Pekko, then all other
 * defaults.
 */
public final class NodeConfig {

  static final String NAME = "troupe.node-name";
  static final String DATA = "troupe.data-directory";
  static final String VOTERS = "troupe.voters";
  static final String SEEDS = "pekko.cluster.seed-nodes";

  /** Lets a file substitute the former names, and gives the actor protocols their voters. */
  private static final Config ALIASES =
      ConfigFactory.parseString(
          """
          troupe.node { id = ${?troupe.node-name}, data = ${?troupe.data-directory} }
          troupe.replicated-log.voters = ${?troupe.voters}
          """);

  private NodeConfig() {}

  /**
   * @throws SettingsException if the file cannot be read or has an unknown key; a misspelled key
   *     would otherwise silently leave its default in effect
   */
  public static Config load(Path file) {
    if (!Files.isReadable(file)) {
      throw new SettingsException(
          "the configuration file " + file + " cannot be read: name an existing HOCON file");
    }
    checkText(file);
    try {
      Config read = ConfigFactory.parseFile(file.toFile());
      read.entrySet().stream()
          .map(entry -> entry.getValue().origin().filename())
          // The origin of a value that several files contribute to is not a file name.
          .filter(name -> name != null && !name.startsWith("merge of "))
          .distinct()
          .forEach(included -> checkText(Path.of(included)));
      return over(read.withFallback(ALIASES).resolve());
    } catch (ConfigException e) {
      throw new SettingsException("the configuration file cannot be used: " + e.getMessage());
    }
  }

  /** The parser would silently replace malformed characters, which could change the data folder. */
  private static void checkText(Path file) {
    try {
      Utf8.read(file);
    } catch (NotUtf8Exception e) {
      throw new SettingsException("%s: %s".formatted(file, e.getMessage()));
    } catch (IOException e) {
      throw new SettingsException("%s cannot be read: %s".formatted(file, e));
    }
  }

  /** Adds the defaults to already parsed settings, and rejects unknown keys. */
  public static Config over(Config settings) {
    return over(settings, ConfigFactory.systemProperties());
  }

  static Config over(Config settings, Config properties) {
    Config defaults =
        ConfigFactory.parseResources("troupe-node.conf")
            .withFallback(ConfigFactory.defaultReference());
    refuseUnknown(settings, defaults);
    // The defaults have the system properties too, but the aliases would hide them there.
    Config own = settings.withFallback(properties.withOnlyPath("troupe")).withFallback(ALIASES);
    Config resolved = own.withFallback(defaults).resolve();
    own = alias(alias(own, resolved, "troupe.node.id", NAME), resolved, "troupe.node.data", DATA);
    if (!new Keys(resolved).texts(VOTERS).isEmpty()) {
      own = alias(own, resolved, "troupe.replicated-log.voters", VOTERS);
    }
    if (isAddressedByName(resolved)) {
      own =
          own.withFallback(
              ConfigFactory.parseString(
                  "pekko.remote.artery.canonical.hostname = ${" + NAME + "}"));
    }
    return own.withFallback(defaults).resolve();
  }

  /** Without seed nodes, the names of the nodes are their hostnames, as with the starter. */
  static boolean isAddressedByName(Config config) {
    var keys = new Keys(config);
    return keys.texts(SEEDS).isEmpty() && !keys.texts(VOTERS).isEmpty();
  }

  /** The former name wins, because a file may set it after it includes one of our profiles. */
  private static Config alias(Config own, Config resolved, String former, String current) {
    var value = resolved.getValue(former);
    var origin = ConfigOriginFactory.newSimple(value.origin().description() + ", as " + former);
    return value.equals(resolved.getValue(current))
        ? own
        : own.withValue(current, value.withOrigin(origin));
  }

  private static void refuseUnknown(Config settings, Config defaults) {
    for (String root : settings.root().keySet()) {
      if (!defaults.root().containsKey(root)) {
        throw new SettingsException(
            "%s (%s) is not a known setting: see each module's reference.conf for the valid keys"
                .formatted(root, settings.root().get(root).origin().description()));
      }
    }
    KnownKeys.check(settings);
  }
}
