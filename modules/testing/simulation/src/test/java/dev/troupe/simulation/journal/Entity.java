package dev.troupe.simulation.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The model of one persistence id: what was attempted, and what was acknowledged. */
final class Entity {

  enum Retention {
    KEEP_ALL,
    /** Keeps two snapshots, and the events after the older one. */
    SNAPSHOTS,
    DELETE_ALL
  }

  /** More than an event takes in the log and the checkpoints, beyond its id, tag and payload. */
  private static final int EVENT_OVERHEAD = 150;

  /** More than a deletion record or a checkpoint entry takes, beyond the id. */
  private static final int ID_OVERHEAD = 40;

  final String id;
  final String tag;
  final Retention retention;
  boolean isBusy;
  long deletionRequested;
  long deletionAcknowledged;
  long acknowledged;

  /** A sequence number is attempted again after a failure. */
  private final SortedMap<Long, List<String>> attempts = new TreeMap<>();

  private boolean hasLostData;

  Entity(String id, String tag, Retention retention) {
    this.id = id;
    this.tag = tag;
    this.retention = retention;
  }

  void attempt(long sequenceNr, String event) {
    attempts.computeIfAbsent(sequenceNr, first -> new ArrayList<>()).add(event);
  }

  /** The disk has lost data: nothing acknowledged so far can be demanded. */
  void dataLost() {
    hasLostData = true;
    acknowledged = 0;
    deletionAcknowledged = 0;
  }

  /** Returns what is wrong with a recovery, if anything. */
  Optional<String> check(long snapshot, SortedMap<Long, String> events, long highest) {
    if (highest < acknowledged) {
      return Optional.of(
          "recovered up to %d, but %d was acknowledged".formatted(highest, acknowledged));
    }
    if (highest > 0 && !attempts.containsKey(highest)) {
      return Optional.of("recovered up to %d, which it never wrote".formatted(highest));
    }
    for (var event : events.entrySet()) {
      List<String> written = attempts.getOrDefault(event.getKey(), List.of(""));
      if (!(hasLostData ? written : List.of(written.getLast())).contains(event.getValue())) {
        return Optional.of("recovered an event %d that it did not write".formatted(event.getKey()));
      }
      if (event.getKey() <= deletionAcknowledged) {
        return Optional.of("recovered the deleted event " + event.getKey());
      }
    }
    // After a loss, the snapshots and the log may be of different ages.
    boolean snapshotCoversDeletions = retention == Retention.SNAPSHOTS && !hasLostData;
    long covered = snapshotCoversDeletions ? snapshot : Math.max(snapshot, deletionRequested);
    for (long n = covered + 1; n <= highest; n++) {
      if (!events.containsKey(n)) {
        return Optional.of("recovered without event " + n);
      }
    }
    acknowledged = highest;
    return Optional.empty();
  }

  /** Returns an upper bound of the bytes that the journal needs for this id. */
  long liveBytes() {
    int idBytes = Workload.utf8Length(id);
    long events =
        attempts.tailMap(deletionAcknowledged + 1).values().stream()
            .mapToLong(all -> all.stream().mapToInt(String::length).max().orElseThrow())
            .map(payload -> payload + idBytes + EVENT_OVERHEAD)
            .sum();
    return events + 2L * (idBytes + ID_OVERHEAD);
  }
}
