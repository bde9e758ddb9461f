package dev.troupe.harness.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.node.NodeConfig;
import java.util.List;
import java.util.TreeSet;

/** Checks the {@code settings} of a script or of a fault. */
record SettingsBlock(Section section) {

  /** Settings that the launcher chooses for each node. */
  private static final List<String> LAUNCHER_SETTINGS =
      List.of(
          "troupe.node-name",
          "troupe.data-directory",
          "troupe.node.id",
          "troupe.node.roles",
          "troupe.node.data",
          "troupe.node.trace",
          "troupe.node.messages",
          "troupe.node.http.host",
          "troupe.node.http.port",
          "pekko.remote.artery.canonical",
          "pekko.remote.artery.bind",
          "pekko.cluster.seed-nodes");

  /** Sections of Pekko in which the user chooses the keys. */
  private static final List<String> OPEN_MAPS =
      List.of("deployment", "serializers", "serialization-bindings", "mailbox", "phases");

  /**
   * Reports the keys that a node rejects, or that the launcher would override.
   *
   * @param isUsers whether they are for a user's application, which has sections of its own
   */
  void checkKeys(boolean isUsers) {
    Config settings = section.values().toConfig();
    for (String path : LAUNCHER_SETTINGS) {
      if (settings.hasPath(path)) {
        section
            .problems()
            .add(section.origin(), "'settings' cannot change %s: the launcher sets it", path);
      }
    }
    check(() -> NodeConfig.over(isUsers ? settings.withOnlyPath("troupe") : settings));
  }

  /** Also reports unknown keys of Pekko, which a node ignores. */
  void checkAllKeys(boolean isUsers) {
    checkKeys(isUsers);
    if (section.values().get("pekko") instanceof ConfigObject given) {
      checkKnown("pekko", given, NodeConfig.over(ConfigFactory.empty()).getObject("pekko"));
    }
  }

  private void checkKnown(String path, ConfigObject given, ConfigObject known) {
    for (String key : new TreeSet<>(given.keySet())) {
      if (!known.containsKey(key)) {
        section
            .problems()
            .unknown(given.get(key).origin(), "key in " + path, key, new TreeSet<>(known.keySet()));
      } else if (given.get(key) instanceof ConfigObject block
          && known.get(key) instanceof ConfigObject defaults
          && !defaults.isEmpty()
          && !OPEN_MAPS.contains(key)) {
        checkKnown(path + "." + key, block, defaults);
      }
    }
  }

  /** Reports the setting that this code rejects, if any. */
  void check(Runnable reader) {
    try {
      reader.run();
    } catch (SettingsException | ConfigException e) {
      // Config names the origin of parsed text "String".
      section
          .problems()
          .add(section.origin(), "%s", e.getMessage().replaceAll("String: (?=\\d)", "line "));
    }
  }
}
