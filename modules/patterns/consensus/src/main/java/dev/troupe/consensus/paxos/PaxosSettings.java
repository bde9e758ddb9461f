package dev.troupe.consensus.paxos;

import com.typesafe.config.Config;
import dev.troupe.consensus.quorum.Flexible;
import dev.troupe.consensus.quorum.QuorumSettings;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The settings of Paxos. {@code reference.conf} explains each under {@code troupe.paxos}.
 *
 * @param quorum the quorums for promises (first phase) and acceptances (second); the same on every
 *     node
 * @param patience the timeout of a client's request
 * @param shortestRetry the minimum backoff of a proposer that was rejected or got no response
 * @param longestRetry the maximum backoff
 * @param maxDecrees the maximum number of decrees that a node stores
 * @param maxWaiting the maximum number of clients that wait on a node
 * @param snapshotEvery the number of events between snapshots
 */
public record PaxosSettings(
    Flexible quorum,
    Duration patience,
    Duration shortestRetry,
    Duration longestRetry,
    int maxDecrees,
    int maxWaiting,
    int snapshotEvery) {

  private static final String PATH = "troupe.paxos.";

  /**
   * Reads the settings.
   *
   * @throws dev.troupe.core.settings.SettingsException naming the key of an invalid value
   */
  public static PaxosSettings from(Config config) {
    var keys = new Keys(config);
    Duration shortest = keys.duration(PATH + "wait-duration", Duration.ofMillis(1));
    Duration longest = keys.duration(PATH + "exponential-max-wait-duration", Duration.ofMillis(1));
    if (longest.compareTo(shortest.multipliedBy(2)) < 0) {
      throw keys.refuse(
          PATH + "exponential-max-wait-duration",
          "make it at least twice wait-duration, or duelling proposers keep colliding");
    }
    Duration timeout = keys.duration(PATH + "timeout", Duration.ofMillis(1));
    if (timeout.compareTo(longest) < 0) {
      throw keys.refuse(
          PATH + "timeout",
          "make it at least exponential-max-wait-duration, or a request times out before the first retry");
    }
    return new PaxosSettings(
        QuorumSettings.from(config, PATH + "quorum"),
        timeout,
        shortest,
        longest,
        keys.integer(PATH + "max-decrees", 1, 10_000_000),
        keys.integer(PATH + "max-waiting", 1, 1_000_000),
        keys.integer(PATH + "snapshot-every", 1, 1_000_000));
  }

  /** Returns the nodes that vote in either phase. */
  public SortedSet<NodeId> voters() {
    var voters = new TreeSet<>(quorum.first().voters());
    voters.addAll(quorum.second().voters());
    return Collections.unmodifiableSortedSet(voters);
  }

  /** Returns {@link #patience()} under its standard name. */
  public Duration timeout() {
    return patience;
  }
}
