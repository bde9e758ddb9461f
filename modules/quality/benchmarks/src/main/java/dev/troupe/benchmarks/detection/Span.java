package dev.troupe.benchmarks.detection;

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
}
