package dev.troupe.coordination.ratelimit;

import dev.troupe.coordination.lease.HeldLease;
import java.util.concurrent.TimeUnit;

/** A token bucket that is filled by this node's share of one limit. Guarded by {@link Buckets}. */
final class Bucket {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** One permit in the unit of {@link #saved}. */
  private static final long PERMIT = 1_000 * SECOND;

  /** After this many claims without a call, the share is returned. */
  private static final int IDLE_CLAIMS = 10;

  private static final long WARM_UP = 2 * SECOND;

  long perSecond;

  /** The lease that the share is attached to; null without a share. */
  private HeldLease lease;

  /** In thousandths of a permit per second. */
  private long share;

  /** The share multiplied by the nanoseconds for which it was not used. */
  private long saved;

  private long refilledAt;
  private long activatedAt;
  private long calls;
  private int idleClaims;

  /** The moving average of the calls per claim. */
  private double rate;

  Bucket(long perSecond) {
    this.perSecond = perSecond;
  }

  void activate(long now) {
    activatedAt = now;
    idleClaims = 0;
  }

  boolean isWarmingUp(long now) {
    return now - activatedAt < WARM_UP;
  }

  /**
   * Returns whether a new share is needed. A bucket returns its share a claim before it is idle.
   */
  boolean countCall(long now) {
    boolean needsShare = idleClaims > IDLE_CLAIMS;
    if (needsShare) {
      activate(now);
    }
    calls++;
    return needsShare;
  }

  boolean tryAcquire(long now) {
    refill(now);
    if (saved < PERMIT) {
      return false;
    }
    saved -= PERMIT;
    return true;
  }

  private void refill(long now) {
    if (lease != null && !lease.isValid()) {
      lease = null;
      share = 0;
      saved = 0;
    } else if (share > 0) {
      long elapsed = now - refilledAt;
      saved =
          elapsed > capacity() / share ? capacity() : Math.min(saved + elapsed * share, capacity());
    }
    refilledAt = now;
  }

  private long capacity() {
    return Math.max(share * SECOND, PERMIT);
  }

  /**
   * Returns the permits per second to claim: the rate of calls plus a quarter. The rate is
   * smoothed, unless the calls have exceeded the share.
   */
  long nextDemand() {
    long recent = calls;
    calls = 0;
    idleClaims = recent == 0 ? idleClaims + 1 : 0;
    rate = recent * 1_000 > share ? recent : (3 * Math.min(rate, perSecond) + recent) / 4;
    return idleClaims > IDLE_CLAIMS ? 0 : (long) (1.25 * rate) + 1;
  }

  /** Returns whether the share has been returned and no call has come since. */
  boolean isIdle() {
    return idleClaims > IDLE_CLAIMS && calls == 0 && share == 0;
  }

  /** Returns the previous share. */
  long setShare(HeldLease on, long thousandths, long now) {
    refill(now);
    long previous = share;
    lease = thousandths == 0 ? null : on;
    share = thousandths;
    saved = Math.min(saved, capacity());
    return previous;
  }
}
