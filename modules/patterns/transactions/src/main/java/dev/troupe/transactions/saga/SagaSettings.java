package dev.troupe.transactions.saga;

import com.typesafe.config.Config;
import dev.troupe.core.idempotent.SessionSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of {@code troupe.saga}; {@code reference.conf} explains each.
 *
 * @param homes the node of each participant
 * @param shards the number of event-sourced actors over which a node distributes its sagas
 * @param mostRunning the maximum number of unfinished sagas per shard
 * @param mostEnded the number of finished sagas that a shard retains
 * @param mostWaiting the maximum number of clients per shard that await an outcome
 * @param mostRecovering how many sagas per shard resend their requests at a time after a restart
 * @param sessions the deduplication of starts
 * @param snapshotEvery the number of events between the snapshots of a shard
 */
public record SagaSettings(
    SortedMap<String, NodeId> homes,
    int shards,
    int mostRunning,
    int mostEnded,
    int mostWaiting,
    int mostRecovering,
    SessionSettings sessions,
    int snapshotEvery) {

  private static final String PATH = "troupe.saga";

  public SagaSettings {
    homes = Collections.unmodifiableSortedMap(new TreeMap<>(homes));
  }

  /**
   * Reads the settings.
   *
   * @throws SettingsException if a value is invalid
   */
  public static SagaSettings from(Config config) {
    var keys = new Keys(config);
    var homes = new TreeMap<String, NodeId>();
    for (String participant : keys.config().getObject(PATH + ".owners").keySet()) {
      homes.put(participant, new NodeId(keys.text(PATH + ".owners.\"" + participant + "\"")));
    }
    return new SagaSettings(
        homes,
        keys.integer(PATH + ".shards", 1, 1_024),
        keys.integer(PATH + ".max-running", 1, 1_000_000),
        keys.integer(PATH + ".max-finished", 1, 1_000_000),
        keys.integer(PATH + ".max-waiting", 0, 1_000_000),
        keys.integer(PATH + ".max-recovering", 1, 1_000_000),
        SessionSettings.from(config, PATH + ".sessions"),
        keys.integer(PATH + ".snapshot-every", 10, 1_000_000));
  }

  /** Returns the settings of a shard that takes the place of this many. */
  SagaSettings withLimitsOf(int count) {
    int maxClients = Math.clamp((long) count * sessions.maxClients(), 1, Integer.MAX_VALUE);
    return new SagaSettings(
        homes,
        shards,
        count * mostRunning,
        count * mostEnded,
        count * mostWaiting,
        count * mostRecovering,
        new SessionSettings(sessions.window(), maxClients),
        snapshotEvery);
  }

  /**
   * Returns the node of a participant.
   *
   * @throws SettingsException if none is configured
   */
  public NodeId home(String participant) {
    NodeId home = homes.get(participant);
    if (home == null) {
      throw new SettingsException(
          "%s.owners has no '%s', which a saga uses: add the node of that participant; configured are %s"
              .formatted(PATH, participant, homes.keySet()));
    }
    return home;
  }
}
