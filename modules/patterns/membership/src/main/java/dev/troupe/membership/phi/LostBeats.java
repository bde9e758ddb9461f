package dev.troupe.membership.phi;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Detects sustained heartbeat loss. Phi evaluates one gap at a time and adapts to the gaps that it
 * accepts, so a peer that loses two of three heartbeats would look healthy indefinitely. This class
 * adds up the gaps and credits two intervals per heartbeat. It therefore suspects a peer that loses
 * more than half of its heartbeats for a long time, but not one whose heartbeats are only late.
 * Like {@link PhiAccrual}, it has no clock and is not thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class LostBeats {

  private final long interval;
  private final long max;
  private long newest;
  private long behind;
  private boolean heard;

  /**
   * @param interval the peer's heartbeat interval
   * @param acceptablePause the silence that is tolerated
   */
  public LostBeats(Duration interval, Duration acceptablePause) {
    this.interval = interval.toNanos();
    this.max = 2 * interval.plus(acceptablePause).toNanos();
  }

  /**
   * Records a heartbeat.
   *
   * @param now not earlier than the previous heartbeat
   * @param accident whether the preceding gap was suspicious by itself; that outage is now over, so
   *     the deficit is reset
   */
  public void heartbeat(long now, boolean accident) {
    // Cap the deficit at twice the threshold, so that recovery does not take too long.
    long before = accident ? 0 : Math.min(2 * max, behind(now));
    behind = Math.max(0, before - 2 * interval);
    newest = now;
    heard = true;
  }

  /** Discounts a pause of the observer, during which it could not receive heartbeats. */
  public void forgive(long nanos) {
    newest += nanos;
  }

  /**
   * Returns whether the deficit has reached twice the sum of an interval and the acceptable pause.
   */
  public boolean suspects(long now) {
    return heard && behind(now) >= max;
  }

  private long behind(long now) {
    return heard ? behind + Math.max(0, now - newest) : 0;
  }
}
