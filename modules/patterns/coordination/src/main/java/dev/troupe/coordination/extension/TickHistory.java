package dev.troupe.coordination.extension;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The ticks that a schedule has enqueued, stored as JSON. They are ranges and not just the last
 * tick, so that a tick from a clock that was ahead does not suppress those before it.
 *
 * @param schedule the expression and zone of the last node that wrote this
 * @param since when that schedule was first started
 * @param ranges sorted and disjoint
 */
record TickHistory(String schedule, Instant since, List<Range> ranges) {
  /** Excludes its start, and includes its end. */
  record Range(Instant after, Instant last) {}

  private static final int MAX_RANGES = 16;

  boolean contains(Instant tick) {
    return ranges.stream().anyMatch(it -> tick.isAfter(it.after) && !tick.isAfter(it.last));
  }

  /** Beyond the limit, it closes the oldest gap. So no tick is ever removed. */
  TickHistory plus(Range added) {
    var sorted = new ArrayList<>(ranges);
    sorted.add(added);
    sorted.sort(Comparator.comparing(Range::after));
    var merged = new ArrayList<Range>();
    for (Range next : sorted) {
      if (merged.isEmpty() || merged.getLast().last.isBefore(next.after)) {
        merged.add(next);
      } else if (merged.getLast().last.isBefore(next.last)) {
        merged.add(new Range(merged.removeLast().after, next.last));
      }
    }
    if (merged.size() > MAX_RANGES) {
      merged.addFirst(new Range(merged.removeFirst().after, merged.removeFirst().last));
    }
    return new TickHistory(schedule, since, merged);
  }
}
