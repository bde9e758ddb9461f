package dev.troupe.clusterjournal.protocol;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.journal.DataFolders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apiguardian.api.API;

/**
 * The settings under {@code troupe.cluster-journal}; {@code reference.conf} explains them.
 *
 * @param nodes the nodes that store the journal; empty if this journal is not used
 * @param node this node's name; empty for its hostname
 * @param journalId the identity that the journal must have; 0 for any
 * @param groups the least number of Raft groups
 * @param copies the replication factor
 * @param timeout the request timeout
 * @param spareLag how long entries may be held back from replicas that no majority needs
 */
@API(status = API.Status.INTERNAL)
public record ClusterJournalSettings(
    List<NodeId> nodes,
    String node,
    long journalId,
    int groups,
    int copies,
    Duration timeout,
    Duration spareLag,
    Duration scrubInterval,
    long reserve,
    String folder) {

  public static final String PATH = "troupe.cluster-journal";

  private static final String LOG = "troupe.replicated-log";

  /** Pekko's scheduler rejects delays of more than 248 days. */
  private static final Duration MAX_SCRUB_INTERVAL = Duration.ofDays(100);

  /** Reserved for the framing of a batch. */
  private static final int FRAME_BYTES = 2048;

  /**
   * By how much a restored event or state may exceed {@code max-command-bytes}. Its record has more
   * fields than the write had, and everything that could be written must be restorable.
   */
  public static final int RESTORE_BYTES = 512;

  /**
   * @throws dev.troupe.core.settings.SettingsException naming the key of a value that cannot work
   */
  public static ClusterJournalSettings from(Config config) {
    var keys = new Keys(config);
    // These plugins start on first use, when an invalid setting would fail only their callers.
    for (String plugin : List.of("troupe.cluster-read-journal", "troupe.cluster-state-store")) {
      keys.duration(plugin + ".poll-interval", Duration.ofMillis(1));
    }

    var nodes = keys.texts(PATH + ".nodes").stream().map(NodeId::new).toList();
    int configured = keys.integer(PATH + ".replication-factor", 1, 9);
    // A single voter is the development setup, of which the Troupe extension warns.
    int copies = nodes.size() == 1 && keys.texts("troupe.voters").size() == 1 ? 1 : configured;
    if (!nodes.isEmpty() && new TreeSet<>(nodes).size() < Math.max(copies, nodes.size())) {
      throw keys.refuse(
          PATH + ".nodes",
          "list at least replication-factor = %d distinct nodes".formatted(copies));
    }
    int groups = keys.integer(PATH + ".groups", 1, Slices.COUNT);
    if (Integer.bitCount(groups) != 1) {
      throw keys.refuse(PATH + ".groups", "use a power of two: 1, 2, 4 or more");
    }
    Duration scrubInterval = keys.duration(PATH + ".scrub-interval", Duration.ofSeconds(1));
    if (scrubInterval.compareTo(MAX_SCRUB_INTERVAL) > 0) {
      throw keys.refuse(PATH + ".scrub-interval", "use at most 100 days");
    }
    return new ClusterJournalSettings(
        nodes,
        config.getString(PATH + ".node"),
        config.getLong(PATH + ".journal-id"),
        groups,
        copies,
        keys.duration(PATH + ".timeout", Duration.ofMillis(1)),
        keys.duration(PATH + ".spare-lag", Duration.ZERO),
        scrubInterval,
        config.getBytes(PATH + ".reserve"),
        DataFolders.of(config, keys.text(PATH + ".folder")));
  }

  /** Returns the time after which a lost request is retried. All requests are idempotent. */
  public Duration retryInterval() {
    return Duration.ofNanos(timeout.toNanos() / 4); // dividedBy computes with BigDecimal
  }

  /** Returns the limit for the changes of one batch. */
  public int maxBytes(Config config) {
    return config.getInt(LOG + ".max-command-bytes") - FRAME_BYTES;
  }

  public static int maxCommandBytes(Config config, int group) {
    String own = LOG + ".groups." + group(group) + ".max-command-bytes";
    return config.getInt(config.hasPath(own) ? own : LOG + ".max-command-bytes");
  }

  public static IllegalArgumentException tooLarge(String what, int bytes, int limit) {
    return new IllegalArgumentException(
        "%s has %d bytes, but the limit is %d: make it smaller, or raise %s.max-command-bytes, which must fit into a frame of remoting"
            .formatted(what, bytes, limit, LOG));
  }

  public static String group(int number) {
    return "cluster-journal-" + number;
  }

  /** Returns the number in the name of a {@link #group}; empty for a group of an extension. */
  public static Optional<Integer> numberOf(String name) {
    return Optional.of(name)
        .filter(it -> it.matches("cluster-journal-\\d+"))
        .map(it -> Integer.valueOf(it.substring(it.lastIndexOf('-') + 1)));
  }

  /** Returns the initial voters of a group. Groups are spread evenly over the nodes. */
  public List<NodeId> membersOf(int group) {
    var members = new ArrayList<NodeId>();
    for (int i = 0; i < copies; i++) {
      members.add(nodes.get((group + i) % nodes.size()));
    }
    return members;
  }

  /**
   * Returns the settings of a group's log. Snapshots are frequent, because the entries since the
   * last one are in memory twice: in the log and in the tree.
   */
  public ReplicatedLogSettings log(Config config, int group) {
    var own = new TreeMap<String, Object>();
    own.put("voters", membersOf(group).stream().map(NodeId::name).toList());
    own.put("snapshot-every-bytes", config.getBytes(PATH + ".snapshot-every"));
    int commandBytes = maxCommandBytes(config, group) + 2 * RESTORE_BYTES;
    own.put("max-command-bytes", commandBytes);
    if (config.getInt(LOG + ".max-waiting-bytes") < commandBytes) {
      own.put("max-waiting-bytes", commandBytes);
    }
    // A follower that lags by more is served from the disk. The groups share the memory.
    if (!config.hasPath(LOG + ".groups." + group(group) + ".trailing-entries")) {
      own.put("trailing-entries", Math.max(100, 400 / groups));
    }
    var given = ConfigFactory.parseMap(own).atPath(LOG + ".groups." + group(group));
    return ReplicatedLogSettings.from(given.withFallback(config), group(group));
  }

  /** Returns the dispatcher of the replicas and their clients. */
  public static Props dispatcher(ActorSystem<?> system) {
    return DispatcherSelector.fromConfig(
        system.settings().config().getString(PATH + ".replica-dispatcher"));
  }
}
