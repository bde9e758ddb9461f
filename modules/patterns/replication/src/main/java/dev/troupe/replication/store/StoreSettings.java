package dev.troupe.replication.store;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.replication.repair.ReadRepair;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings under {@code troupe.store}; see {@code reference.conf}.
 *
 * @param ring the initial placement of keys
 * @param patience the timeout of a request
 * @param hintAfter how long a write waits for a replica, beyond twice the round trips, before
 *     storing a hint; less than the timeout
 * @param maxRequests the maximum number of requests in flight on one node
 * @param maxKeyBytes the maximum size of a key in UTF-8
 * @param maxValueBytes the maximum size of a value
 * @param maxSiblingBytes the size of a key's siblings beyond which a replica rejects writes.
 *     Concurrent writes to different replicas can reach this times the replication factor
 * @param snapshotEvery the number of a partition's events between snapshots
 * @param readRepair when a read repairs stale replicas
 * @param zones the nodes in each zone; empty if there are no zones
 * @param askAllEvery one in this many reads asks all replicas
 */
public record StoreSettings(
    Ring ring,
    Duration patience,
    Duration hintAfter,
    int maxRequests,
    int maxKeyBytes,
    int maxValueBytes,
    int maxSiblingBytes,
    int snapshotEvery,
    ReadRepair readRepair,
    SortedMap<String, List<NodeId>> zones,
    int askAllEvery) {

  /** Creates settings in which every tenth read asks all replicas. */
  public StoreSettings(
      Ring ring,
      Duration patience,
      Duration hintAfter,
      int maxRequests,
      int maxKeyBytes,
      int maxValueBytes,
      int maxSiblingBytes,
      int snapshotEvery,
      ReadRepair readRepair,
      SortedMap<String, List<NodeId>> zones) {
    this(
        ring,
        patience,
        hintAfter,
        maxRequests,
        maxKeyBytes,
        maxValueBytes,
        maxSiblingBytes,
        snapshotEvery,
        readRepair,
        zones,
        10);
  }

  /** Creates settings without zones. */
  public StoreSettings(
      Ring ring,
      Duration patience,
      Duration hintAfter,
      int maxRequests,
      int maxKeyBytes,
      int maxValueBytes,
      int maxSiblingBytes,
      int snapshotEvery,
      ReadRepair readRepair) {
    this(
        ring,
        patience,
        hintAfter,
        maxRequests,
        maxKeyBytes,
        maxValueBytes,
        maxSiblingBytes,
        snapshotEvery,
        readRepair,
        new TreeMap<>());
  }

  /** Creates settings with {@link ReadRepair#BACKGROUND}. */
  public StoreSettings(
      Ring ring,
      Duration patience,
      Duration hintAfter,
      int maxRequests,
      int maxKeyBytes,
      int maxValueBytes,
      int maxSiblingBytes,
      int snapshotEvery) {
    this(
        ring,
        patience,
        hintAfter,
        maxRequests,
        maxKeyBytes,
        maxValueBytes,
        maxSiblingBytes,
        snapshotEvery,
        ReadRepair.BACKGROUND);
  }

  private static final String ZONES = "troupe.store.zones";
  private static final String FRAME = "pekko.remote.artery.advanced.maximum-frame-size";

  /** An allowance for the key, context, reply address and class name in a message. */
  private static final int ENVELOPE_BYTES = 8 * 1024;

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static StoreSettings from(Config config) {
    var keys = new Keys(config);
    int maxValue = keys.integer("troupe.store.max-value-bytes", 1, 100_000_000);
    var settings =
        new StoreSettings(
            ring(keys),
            keys.duration("troupe.store.timeout", Duration.ofMillis(1)),
            keys.duration("troupe.store.hint-after", Duration.ofMillis(1)),
            keys.integer("troupe.store.max-requests", 1, 10_000_000),
            keys.integer("troupe.store.max-key-bytes", 1, 65_536),
            maxValue,
            keys.integer("troupe.store.max-sibling-bytes", 1, 1_000_000_000),
            keys.integer("troupe.store.snapshot-every", 10, 1_000_000),
            ReadRepair.valueOf(
                keys.choice("troupe.store.read-repair", "off", "background", "blocking")
                    .toUpperCase(Locale.ROOT)),
            zones(config),
            keys.integer("troupe.store.ask-all-every", 1, 1_000_000));
    if (settings.hintAfter.compareTo(settings.patience) >= 0) {
      throw keys.refuse(
          "troupe.store.hint-after",
          "make it less than troupe.store.timeout, " + settings.patience.toMillis() + " ms");
    }
    if (settings.maxSiblingBytes < maxValue + 1024) {
      throw keys.refuse(
          "troupe.store.max-sibling-bytes",
          "make it at least max-value-bytes and 1 KiB, " + (maxValue + 1024));
    }
    long max = (long) settings.ring.copies() * settings.maxSiblingBytes + ENVELOPE_BYTES;
    if (config.hasPath(FRAME) && max > config.getBytes(FRAME)) {
      throw keys.refuse(
          "troupe.store.max-sibling-bytes",
          "with a replication factor of %d, a message can have %d bytes, but %s is %d: lower this setting, or raise that one"
              .formatted(settings.ring.copies(), max, FRAME, config.getBytes(FRAME)));
    }
    return settings;
  }

  private static SortedMap<String, List<NodeId>> zones(Config config) {
    var zones = new TreeMap<String, List<NodeId>>();
    var seen = new TreeSet<String>();
    for (String zone : config.getObject(ZONES).keySet()) {
      var names = config.getStringList(ConfigUtil.joinPath("troupe", "store", "zones", zone));
      zones.put(zone, names.stream().map(NodeId::new).toList());
      for (String name : names) {
        if (!seen.add(name)) {
          throw SettingsException.of(
              config, ZONES, name + " is listed twice: put it in one zone only");
        }
      }
    }
    return zones;
  }

  /** Returns the node's zone. */
  Zone zoneOf(NodeId node) {
    return zones.values().stream()
        .filter(nodes -> nodes.contains(node))
        .findFirst()
        .map(Zone::new)
        .orElse(Zone.NONE);
  }

  private static Ring ring(Keys keys) {
    int partitions = keys.integer("troupe.store.partitions", 1, 65_536);
    int replicationFactor = keys.integer("troupe.store.replication-factor", 1, 100);
    try {
      var nodes = keys.texts("troupe.store.nodes").stream().map(NodeId::new).toList();
      return new Ring(nodes, partitions, replicationFactor);
    } catch (IllegalArgumentException e) {
      throw keys.refuse("troupe.store.nodes", e.getMessage());
    }
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
