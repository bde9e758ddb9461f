package dev.troupe.membership.gossip;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.List;

/**
 * The settings under {@code troupe.gossip}; see {@code reference.conf}.
 *
 * @param contacts the members through which a node joins
 * @param aloneAfter how long to try the contacts before starting a new cluster
 * @param period the mean time between a node's rounds
 * @param jitter the fraction of the period by which a round may be early or late
 * @param fanOut the number of peers per round
 * @param hotness an update is pushed this many times the base-2 logarithm of the cluster size
 * @param listed the largest range that is listed; larger ones are split
 * @param messageLimit the maximum message size, in bytes
 * @param budget the maximum bytes sent per second, averaged over any ten seconds
 * @param probeInterval the time between probes, and until a probe has failed
 * @param probeTimeout how long to wait for a direct reply before asking proxies
 * @param proxies the number of proxies for an indirect probe
 * @param accusers the number of accusers needed to mark a member as failed
 * @param accusationWindow how long an accusation is valid
 * @param suspicionTime how long the accused member has to refute
 * @param tombstoneTime how long the tombstone of a departed member is kept
 * @param clockTolerance the maximum wall-clock difference between members that sign
 * @param keys the keys that authenticate gossip
 */
public record GossipSettings(
    List<NodeId> contacts,
    Duration aloneAfter,
    Duration period,
    double jitter,
    int fanOut,
    double hotness,
    int listed,
    int messageLimit,
    int budget,
    Duration probeInterval,
    Duration probeTimeout,
    int proxies,
    int accusers,
    Duration accusationWindow,
    Duration suspicionTime,
    Duration tombstoneTime,
    Duration clockTolerance,
    KeyRing keys) {

  private static final String PATH = "troupe.gossip.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  public static GossipSettings from(Config config) {
    var keys = new Keys(config);
    Duration millisecond = Duration.ofMillis(1);
    var settings =
        new GossipSettings(
            contacts(keys),
            keys.duration(PATH + "join-timeout", Duration.ZERO),
            keys.duration(PATH + "period", millisecond),
            keys.number(PATH + "jitter", 0, 0.5),
            keys.integer(PATH + "fan-out", 1, 5),
            keys.number(PATH + "retransmit-multiplier", 0, 10),
            keys.integer(PATH + "max-listed-members", 1, 256),
            keys.integer(PATH + "max-message-bytes", 1_024, 200_000),
            keys.integer(PATH + "bytes-per-second", 1_024, 1_000_000_000),
            keys.duration(PATH + "probe-interval", millisecond),
            keys.duration(PATH + "probe-timeout", millisecond),
            keys.integer(PATH + "proxies", 0, 10),
            keys.integer(PATH + "accusers", 1, 10),
            keys.duration(PATH + "accusation-window", millisecond),
            keys.duration(PATH + "suspicion-timeout", Duration.ZERO),
            keys.duration(PATH + "tombstone-ttl", Duration.ofMinutes(1)),
            keys.duration(PATH + "clock-tolerance", Duration.ZERO),
            KeyFiles.read(config));
    settings.check(keys);
    return settings;
  }

  private void check(Keys at) {
    if (messageLimit > budget) {
      throw at.refuse(
          PATH + "max-message-bytes",
          "make it at most %sbytes-per-second, %d bytes: a larger message would never be sent"
              .formatted(PATH, budget));
    }
    if (probeTimeout.multipliedBy(2).compareTo(probeInterval) > 0) {
      throw at.refuse(
          PATH + "probe-timeout",
          "make it at most half of %sprobe-interval, or proxies have no time to answer"
              .formatted(PATH));
    }
    if (suspicionTime.compareTo(accusationWindow) >= 0) {
      throw at.refuse(
          PATH + "suspicion-timeout",
          "make it shorter than %saccusation-window, or accusations expire before they take effect"
              .formatted(PATH));
    }
    if (tombstoneTime.compareTo(accusationWindow) <= 0) {
      throw at.refuse(
          PATH + "tombstone-ttl",
          "make it longer than %saccusation-window, and than any partition that should heal"
              .formatted(PATH));
    }
    if (keys.signs() && clockTolerance.multipliedBy(4).compareTo(tombstoneTime) > 0) {
      throw at.refuse(
          PATH + "clock-tolerance",
          "make it at most a quarter of %stombstone-ttl, or timestamps cannot distinguish stale entries from fresh ones"
              .formatted(PATH));
    }
  }

  /** Returns these settings with another key ring. */
  public GossipSettings with(KeyRing other) {
    return new GossipSettings(
        contacts,
        aloneAfter,
        period,
        jitter,
        fanOut,
        hotness,
        listed,
        messageLimit,
        budget,
        probeInterval,
        probeTimeout,
        proxies,
        accusers,
        accusationWindow,
        suspicionTime,
        tombstoneTime,
        clockTolerance,
        other);
  }

  private static List<NodeId> contacts(Keys keys) {
    String key = PATH + "contacts";
    return keys.validated(key, () -> keys.texts(key).stream().map(NodeId::new).toList());
  }
}
