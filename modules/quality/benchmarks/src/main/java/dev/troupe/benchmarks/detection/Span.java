package dev.troupe.benchmarks.detection;

import java.util.List;

/** A time interval in nanoseconds; {@code until} is exclusive. */
record Span(long from, long until) {

  boolean contains(long at) {
    return from <= at && at < until;
  }

  boolean touches(Span other) {
    return from < other.until && other.from < until;
  }

  long length() {
    return until - from;
  }

  /**
   * Returns the first time, from {@code at} on, that lies in none of the spans.
   *
   * @param spans sorted and disjoint, for binary search
   */
  static long after(List<Span> spans, long at) {
    int low = 0;
    int high = spans.size();
    while (low < high) {
      int middle = (low + high) / 2;
      if (spans.get(middle).until() <= at) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < spans.size() && spans.get(low).contains(at) ? spans.get(low).until() : at;
  }
}
