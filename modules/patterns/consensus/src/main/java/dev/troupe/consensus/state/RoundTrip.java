package dev.troupe.consensus.state;

/**
 * Estimates how long the reply to a change takes. It takes one sample per round trip, and uses the
 * lower of the last two, so that the late replies after an outage do not count. Times are monotonic
 * nanoseconds.
 */
final class RoundTrip {
  private long sampledAt = Long.MIN_VALUE;
  private long previous;
  private long latest;

  void answered(long sentAt, long now) {
    if (sentAt >= sampledAt) {
      previous = latest;
      latest = now - sentAt;
      sampledAt = now;
    }
  }

  long nanos() {
    return Math.min(previous, latest);
  }
}
