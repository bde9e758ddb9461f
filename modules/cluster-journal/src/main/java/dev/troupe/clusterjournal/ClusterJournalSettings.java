package dev.troupe.clusterjournal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings {@code troupe.cluster-journal}, each explained in {@code reference.conf}.
 *
 * @param nodes that keep the journal; empty: there is none
 * @param node this one's name; empty: its host's
 * @param groups by which persistence ids are spread
 * @param copies how many nodes keep each group
 * @param patience for a majority to answer
 * @param spareLag of the copies that no majority needs
 */
record ClusterJournalSettings(
    List<NodeId> nodes,
    String node,
    int groups,
    int copies,
    Duration patience,
    Duration spareLag,
    String folder) {

  static final String PATH = "troupe.cluster-journal";

  private static final String LOG = "troupe.replicated-log";

  /** What an entry has besides. */
  private static final int FRAME_BYTES = 2048;

  /** Pekko's own number of them. */
  static final int SLICES = 1024;

  /**
   * @throws dev.troupe.core.settings.SettingsException naming the key of a value that cannot work
   */
  static ClusterJournalSettings from(Config config) {
    var keys = new Keys(config);
    var nodes = keys.texts(PATH + ".nodes").stream().map(NodeId::new).toList();
    int copies = keys.integer(PATH + ".copies", 1, 9);
    if (!nodes.isEmpty() && new TreeSet<>(nodes).size() < Math.max(copies, nodes.size())) {
      throw keys.refuse(
          PATH + ".nodes", "name at least copies = %d nodes, each of them once".formatted(copies));
    }
    int groups = keys.integer(PATH + ".groups", 1, SLICES);
    if (Integer.bitCount(groups) != 1) {
      throw keys.refuse(PATH + ".groups", "use a power of two: 1, 2, 4 or more");
    }
    return new ClusterJournalSettings(
        nodes,
        config.getString(PATH + ".node"),
        groups,
        copies,
        keys.duration(PATH + ".patience", Duration.ofMillis(1)),
        keys.duration(PATH + ".spare-lag", Duration.ZERO),
        keys.text(PATH + ".folder"));
  }

  /** After which a change is sent again: what is done twice is done once. */
  Duration aTry() {
    return patience.dividedBy(4);
  }

  /** Of changes in one entry of the log. */
  int mostBytes(Config config) {
    return config.getInt(LOG + ".max-command-bytes") - FRAME_BYTES;
  }

  static String group(int number) {
    return "cluster-journal-" + number;
  }

  /** As Pekko has it. */
  static int slice(String persistenceId) {
    return Math.abs(persistenceId.hashCode() % SLICES);
  }

  /** Who keeps a group: each node has its share, and begins as many of them as the others. */
  List<NodeId> membersOf(int group) {
    var members = new ArrayList<NodeId>();
    for (int i = 0; i < copies; i++) {
      members.add(nodes.get((group + i) % nodes.size()));
    }
    return members;
  }

  /** Memory has a group's log since its last snapshot, twice; so that comes often. */
  ReplicatedLogSettings log(Config config, int group) {
    var own = new TreeMap<String, Object>();
    own.put("voters", membersOf(group).stream().map(NodeId::name).toList());
    own.put("snapshot-every-bytes", config.getBytes(PATH + ".snapshot-every"));
    // Who lags by more copies all files. Fewer groups have more memory each.
    own.put("trailing-entries", Math.max(100, 400 / groups));
    var given = ConfigFactory.parseMap(own).atPath(LOG + ".groups." + group(group));
    return ReplicatedLogSettings.from(given.withFallback(config), group(group));
  }
}
