package dev.troupe.transactions.saga;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the unfinished sagas of a shard by version. The counts of those outside the heap are in
 * its snapshot. {@link EarlierCounts} adds them if it has none. Mutable.
 */
final class VersionCounts {
  private final SortedMap<Integer, Long> resident = new TreeMap<>();
  private final SortedMap<Integer, Long> stored = new TreeMap<>();

  /** The last key that was read, while the stored sagas are being counted. */
  private Optional<String> countedUpTo = Optional.empty();

  void addResident(Progress saga, long change) {
    if (!saga.status().ended()) {
      add(resident, saga.version(), change);
    }
  }

  void addStored(Progress saga, long change) {
    boolean isCounted = countedUpTo.map(it -> saga.id().client().compareTo(it) <= 0).orElse(true);
    if (!saga.status().ended() && isCounted) {
      add(stored, saga.version(), change);
    }
  }

  private static void add(Map<Integer, Long> counts, int version, long change) {
    counts.merge(version, change, (one, other) -> one + other == 0 ? null : one + other);
  }

  /** Returns the counts for a snapshot; empty while they are incomplete. */
  SortedMap<Integer, Long> snapshot() {
    return countedUpTo.isPresent() ? new TreeMap<>() : new TreeMap<>(stored);
  }

  /**
   * Loads the counts of a snapshot, or starts to count if they are incomplete.
   *
   * @param total the number of unfinished sagas outside the heap
   */
  void restore(SortedMap<Integer, Long> counts, long total) {
    if (sum(counts) == total) {
      stored.putAll(counts);
    } else {
      countedUpTo = Optional.of("");
    }
  }

  Optional<String> countedUpTo() {
    return countedUpTo;
  }

  /** Takes the stored sagas that follow {@link #countedUpTo}, in order. None ends the count. */
  void count(List<Progress> next) {
    next.forEach(it -> add(stored, it.version(), 1));
    countedUpTo = next.isEmpty() ? Optional.empty() : Optional.of(next.getLast().id().client());
  }

  /**
   * @param total the number of unfinished sagas outside the heap
   */
  SortedMap<Integer, Long> unfinished(long total) {
    var all = new TreeMap<>(resident);
    stored.forEach((version, count) -> add(all, version, count));
    if (countedUpTo.isPresent() && total > sum(stored)) {
      all.put(ShardSurvey.Version.UNCOUNTED, total - sum(stored));
    }
    return all;
  }

  /** Returns the number of unfinished sagas outside the heap that have none of these versions. */
  long storedExcept(List<Integer> versions) {
    var others = new TreeMap<>(stored);
    versions.forEach(others::remove);
    return sum(others);
  }

  private static long sum(Map<Integer, Long> counts) {
    return counts.values().stream().mapToLong(it -> it).sum();
  }
}
