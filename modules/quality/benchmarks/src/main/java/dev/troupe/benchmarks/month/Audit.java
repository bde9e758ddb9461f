package dev.troupe.benchmarks.month;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one ledger must contain: each number that was acknowledged or read, at its position, and
 * otherwise only numbers that were sent, once each. It is thread-safe.
 */
final class Audit {

  private record Entry(long number, Instant knownAt) {}

  private final SortedMap<Integer, Entry> required = new TreeMap<>();
  private final List<String> violations = new ArrayList<>();

  /** The numbers below this one have been sent. */
  private long sent;

  /** A number that was sent before a loss may be acknowledged after it, and still be lost. */
  private long firstAfterLoss;

  /** Returns a new number to append. */
  synchronized long next() {
    return sent++;
  }

  synchronized void acknowledged(long number, int position, Instant now) {
    if (number >= firstAfterLoss) {
      require(number, position, now);
    }
  }

  private void require(long number, int position, Instant now) {
    Entry former = required.putIfAbsent(position, new Entry(number, now));
    if (former != null && former.number() != number) {
      violations.add(
          "position %d had %d, and now has %d".formatted(position, former.number(), number));
    }
  }

  /** Accepts the loss of what was acknowledged at or after this time, until now. */
  synchronized void allowLossSince(Instant time) {
    required.values().removeIf(it -> !it.knownAt().isBefore(time));
    firstAfterLoss = sent;
  }

  /**
   * Returns all violations so far.
   *
   * @param numbers the ledger, from a read that began at {@code start} and ended at {@code end}
   */
  synchronized List<String> check(List<Long> numbers, Instant start, Instant end) {
    required
        .tailMap(numbers.size() + 1)
        .forEach(
            (position, it) -> {
              if (it.knownAt().isBefore(start)) {
                violations.add("%d at position %d is lost".formatted(it.number(), position));
              }
            });
    var seen = new HashSet<Long>();
    for (int i = 0; i < numbers.size(); i++) {
      long number = numbers.get(i);
      if (number >= sent || !seen.add(number)) {
        violations.add(
            "%d at position %d is a duplicate, or was never sent".formatted(number, i + 1));
      }
      require(number, i + 1, end);
    }
    return List.copyOf(violations);
  }
}
