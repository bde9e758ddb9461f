package dev.troupe.membership.phi;

import java.util.OptionalLong;

/**
 * Computes the suspicion level phi of one peer, which grows while the peer is silent. It has no
 * clock: callers pass the time in nanoseconds of one monotonic clock. Not thread-safe.
 */
public final class PhiAccrual {

  private final PhiSettings settings;
  private final Intervals intervals;
  private long newest;
  private boolean heard;

  /** Creates a detector that has not received any heartbeat. */
  public PhiAccrual(PhiSettings settings) {
    this.settings = settings;
    long expected = settings.firstEstimate().toNanos() / 1000;
    this.intervals = new Intervals(settings.window(), expected);
    // Seed the window with the expected mean and a quarter of it as deviation.
    intervals.add(expected - expected / 4);
    intervals.add(expected + expected / 4);
  }

  /**
   * Records a heartbeat. The preceding interval is added to the window unless the peer was
   * suspected, because an outage says nothing about normal intervals.
   *
   * @param now a time before the previous heartbeat is treated as equal to it
   */
  public void heartbeat(long now) {
    if (heard && now >= newest && !suspects(now)) {
      intervals.add((now - newest) / 1000);
    }
    newest = heard ? Math.max(newest, now) : now;
    heard = true;
  }

  /**
   * Discounts a pause of the observer, during which it could not receive heartbeats.
   *
   * @param nanos the length of the pause
   */
  public void forgive(long nanos) {
    newest += nanos;
  }

  /**
   * Returns phi: 0 before the first heartbeat, always finite, and not decreasing between
   * heartbeats.
   */
  public double phi(long now) {
    if (!heard) {
      return 0;
    }
    double silence = (now - newest - settings.acceptablePause().toNanos()) / 1e3;
    return settings
        .distribution()
        .phi(
            silence,
            intervals.mean(),
            Math.max(intervals.deviation(), settings.minDeviation().toNanos() / 1e3));
  }

  /** Returns whether phi has reached the threshold. */
  public boolean suspects(long now) {
    return phi(now) >= settings.threshold();
  }

  /** Returns the time of the last heartbeat, plus any {@linkplain #forgive discounted} pauses. */
  public OptionalLong newest() {
    return heard ? OptionalLong.of(newest) : OptionalLong.empty();
  }
}
