package dev.troupe.core.admission;

import org.apiguardian.api.API;

/**
 * Estimates how long a reply takes. It takes one sample per round trip, and uses the lower of the
 * last two, so that the late replies after an outage do not count. Times are monotonic nanoseconds.
 */
@API(status = API.Status.INTERNAL)
public final class RoundTrip {
  private long sampledAt = Long.MIN_VALUE;
  private long previous;
  private long latest;

  public void answered(long sentAt, long now) {
    if (sentAt >= sampledAt) {
      previous = latest;
      latest = now - sentAt;
      sampledAt = now;
    }
  }

  public long nanos() {
    return Math.min(previous, latest);
  }
}
