package dev.troupe.consensus.quorum;

import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The health of a group of voters, for monitoring and for choosing which nodes to contact first. No
 * protocol decision depends on it.
 *
 * @param margin how many more voters can fail, in the worst case; −1 if there is no quorum
 * @param silent the voters that do not respond
 * @param slowestNeeded the voter whose response completes the quorum, and so sets the group's
 *     latency; empty if there is no quorum
 * @param latency the round-trip time of that voter
 * @param preferred the fastest quorum, fastest voter first; empty if there is no quorum
 */
public record QuorumHealth(
    int margin,
    SortedSet<NodeId> silent,
    Optional<NodeId> slowestNeeded,
    Optional<Duration> latency,
    List<NodeId> preferred) {

  /**
   * Computes the current health.
   *
   * @param roundTrips the round-trip times of the responsive nodes. The caller includes itself,
   *     with its disk latency or zero
   */
  public static QuorumHealth of(Quorum quorum, SortedMap<NodeId, Duration> roundTrips) {
    List<NodeId> fastest =
        roundTrips.keySet().stream()
            .sorted(Comparator.comparing(roundTrips::get)) // ties go to the lower id
            .toList();
    var silent = new TreeSet<>(quorum.voters());
    silent.removeAll(roundTrips.keySet());
    List<NodeId> preferred = quorum.preferred(fastest);
    Optional<NodeId> slowest =
        preferred.isEmpty() ? Optional.empty() : Optional.of(preferred.getLast());
    return new QuorumHealth(
        quorum.margin(new TreeSet<>(roundTrips.keySet())),
        Collections.unmodifiableSortedSet(silent),
        slowest,
        slowest.map(roundTrips::get),
        preferred);
  }
}
