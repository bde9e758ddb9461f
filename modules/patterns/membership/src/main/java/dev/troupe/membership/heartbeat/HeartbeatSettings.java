package dev.troupe.membership.heartbeat;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.membership.health.HealthSettings;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * The settings under {@code troupe.heartbeat}, with those of the selected profile; see {@code
 * reference.conf}.
 *
 * @param nodes the nodes that monitor each other; sorted and distinct
 * @param watchedBy the maximum number of nodes that monitor each node
 * @param interval the mean time between heartbeats
 * @param jitter the fraction of the interval by which a heartbeat may be early or late, 0 to 0.5
 * @param health how heartbeats determine levels
 */
public record HeartbeatSettings(
    List<NodeId> nodes, int watchedBy, Duration interval, double jitter, HealthSettings health) {

  private static final String PATH = "troupe.heartbeat.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static HeartbeatSettings from(Config config) {
    var keys = new Keys(config);
    String profiles = PATH + "profiles.";
    String name = keys.text(PATH + "profile");
    if (!name.matches("[A-Za-z0-9_-]+") || !config.hasPath(profiles + name)) {
      throw keys.refuse(
          PATH + "profile",
          "use one of " + new TreeSet<>(config.getObject(PATH + "profiles").keySet()));
    }
    String profile = profiles + name + ".";
    Duration interval = keys.duration(profile + "interval", Duration.ofMillis(1));
    int watchedBy = keys.integer(PATH + "monitored-by", 2, 1000);
    if (watchedBy % 2 != 0) {
      throw keys.refuse(
          PATH + "monitored-by",
          "use an even number: half of the monitors are on each side in the ring");
    }
    return new HeartbeatSettings(
        nodes(keys),
        watchedBy,
        interval,
        keys.number(profile + "jitter", 0, 0.5),
        HealthSettings.from(config, profile, interval));
  }

  private static List<NodeId> nodes(Keys keys) {
    String key = PATH + "nodes";
    var nodes = keys.validated(key, () -> keys.texts(key).stream().map(NodeId::new).toList());
    if (nodes.size() < 2 || nodes.stream().distinct().count() < nodes.size()) {
      throw keys.refuse(key, "name two or more distinct nodes");
    }
    return nodes.stream().sorted().toList();
  }

  /**
   * Returns the peers that monitor this node and that it monitors: all others in a small cluster,
   * and otherwise the nearest on each side in the ring of ids. The relation is symmetric, so every
   * heartbeat can be echoed.
   *
   * @throws IllegalArgumentException if the node is not among the configured nodes
   */
  List<NodeId> neighbours(NodeId self) {
    int place = nodes.indexOf(self);
    if (place < 0) {
      throw new IllegalArgumentException(
          self
              + " is not among the nodes "
              + nodes
              + ": add it to "
              + PATH
              + "nodes on every node");
    }
    if (nodes.size() - 1 <= watchedBy) {
      return nodes.stream().filter(node -> !node.equals(self)).toList();
    }
    return nodes.stream().filter(node -> isNear(nodes.indexOf(node) - place)).toList();
  }

  private boolean isNear(int steps) {
    int round = nodes.size();
    int shortest = Math.min(Math.floorMod(steps, round), Math.floorMod(-steps, round));
    return shortest != 0 && shortest <= watchedBy / 2;
  }
}
