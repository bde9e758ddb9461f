package dev.troupe.scenarios.application;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.settings.KnownKeys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.text.SpellingSuggestion;
import dev.troupe.workload.Definition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * An application's settings, with the names of a script's nodes. The names in its lists, such as
 * {@code a.internal}, become {@code node-1} and so on, in their order. If it keeps the single voter
 * of {@code troupe.conf}, all nodes vote.
 */
final class ApplicationSettings {
  private static final String NAME = "troupe.node-name";
  private static final String VOTERS = "troupe.voters";
  private static final List<String> NODE_LISTS =
      List.of(
          VOTERS,
          "troupe.cluster-journal.nodes",
          "troupe.store.nodes",
          "troupe.heartbeat.nodes",
          "troupe.gossip.contacts");

  private final String resource;

  /** Unresolved, so that a copy of a setting follows what overrides that setting. */
  private final Config application;

  ApplicationSettings(Definition<?> workload) {
    this.resource = workload.configResource();
    this.application = workload.config();
  }

  String resource() {
    return resource;
  }

  /** Returns the size below which a run is not shrunk, because it would be another cluster. */
  int fewestNodes() {
    return Math.max(3, alone().map(it -> names(it).size()).orElse(0));
  }

  /** Returns the resolved settings without a script's, unless they need those. */
  private Optional<Config> alone() {
    try {
      return Optional.of(resolve(ConfigFactory.empty()));
    } catch (SettingsException needsTheScriptsSettings) {
      return Optional.empty();
    }
  }

  /**
   * Returns the script's settings, with the lists of nodes renamed.
   *
   * @throws SettingsException if they describe no cluster of this size
   */
  Config renamed(Config settings, int nodes) {
    Config given = resolve(settings);
    requireCluster(given);
    alone().ifPresent(own -> settings.entrySet().forEach(it -> rejectMisspelled(it.getKey(), own)));
    List<String> ids = IntStream.rangeClosed(1, nodes).mapToObj(it -> "node-" + it).toList();
    if (Definition.hasDefaultVoter(given)) {
      return renamed(settings.withValue(VOTERS, ConfigValueFactory.fromIterable(ids)), nodes);
    }
    List<String> names = names(given);
    if (names.size() > nodes) {
      throw new SettingsException(
          "%s lists the nodes %s, but the script has only %d: set nodes = %d"
              .formatted(resource, names, nodes, names.size()));
    }
    List<String> foreign = names.stream().filter(it -> !ids.contains(it)).toList();
    List<String> free = ids.stream().filter(it -> !names.contains(it)).toList();
    var lists = new TreeMap<String, Object>();
    for (var setting : given.entrySet()) {
      if (setting.getValue() instanceof ConfigList list
          && !list.isEmpty()
          && list.unwrapped().stream()
              .allMatch(it -> it != null && names.contains(it.toString()))) {
        lists.put(
            setting.getKey(),
            given.getStringList(setting.getKey()).stream()
                .map(it -> foreign.contains(it) ? free.get(foreign.indexOf(it)) : it)
                .toList());
      }
    }
    // A copy of the voters stays a copy, so that it follows a script's "reconfigure".
    Config followers =
        resolve(ConfigFactory.parseMap(lists).withOnlyPath(VOTERS).withFallback(settings));
    lists
        .entrySet()
        .removeIf(
            it ->
                !it.getKey().equals(VOTERS)
                    && followers.getAnyRef(it.getKey()).equals(it.getValue()));
    return ConfigFactory.parseMap(lists).withFallback(settings);
  }

  private void requireCluster(Config given) {
    KnownKeys.check(given);
    if (!given.getString("pekko.actor.provider").equals("cluster")) {
      throw new SettingsException(
          "%s describes no Pekko cluster: include troupe.conf, or set pekko.actor.provider = cluster"
              .formatted(resource));
    }
  }

  /** A script may supply a setting that the application lacks, so only a near miss is rejected. */
  private void rejectMisspelled(String key, Config own) {
    List<String> path = ConfigUtil.splitPath(key);
    if (List.of("troupe", "pekko").contains(path.getFirst())) {
      return; // Both have sections whose keys the user chooses.
    }
    ConfigValue value = own.root();
    for (String name : path) {
      if (!(value instanceof ConfigObject section)) {
        return;
      }
      String hint = SpellingSuggestion.hint(name, new TreeSet<>(section.keySet()));
      if (!section.containsKey(name) && !hint.isEmpty()) {
        throw new SettingsException(
            "%s has no setting %s%s If the name is right, give it a default there"
                .formatted(resource, key, hint));
      }
      value = section.get(name);
    }
  }

  private static List<String> names(Config given) {
    var names = new ArrayList<String>();
    NODE_LISTS.forEach(key -> names.addAll(given.getStringList(key)));
    return names.stream().distinct().toList();
  }

  /** Returns the settings of one node: these over the application's, and over all defaults. */
  Config resolve(Config settings, String node) {
    return resolve(ConfigFactory.parseMap(Map.of(NAME, node)).withFallback(settings));
  }

  private Config resolve(Config settings) {
    try {
      return settings
          .withFallback(application)
          .withFallback(ConfigFactory.defaultReferenceUnresolved())
          .resolve();
    } catch (ConfigException e) {
      throw new SettingsException(
          "%s cannot be used: %s. The script's settings can supply a missing value"
              .formatted(resource, e.getMessage()));
    }
  }

  /** Returns the settings of {@code own} that {@code common} lacks, or has with another value. */
  static Config difference(Config own, Config common) {
    Config different = ConfigFactory.empty();
    for (var it : own.entrySet()) {
      if (!common.hasPath(it.getKey()) || !common.getValue(it.getKey()).equals(it.getValue())) {
        different = different.withValue(it.getKey(), it.getValue());
      }
    }
    return different;
  }
}
