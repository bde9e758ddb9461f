package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The leader's clock for the group time, by which leases expire. Entries carry this time, so all
 * members expire the same things at the same index.
 *
 * <p>A new leader continues from the last timestamp in its log and adds what passes on its own
 * monotonic clock. Between two entries, group time therefore never advances more than real time
 * did: a lease may expire later than its holder expects, but never earlier.
 *
 * <p>Time that was not written to the log is lost when the leader changes. While something is
 * waiting to expire, the leader limits that loss by appending blank entries.
 */
final class GroupTime {

  private static final long MIN_INTERVAL_MILLIS = Duration.ofSeconds(1).toMillis();
  private static final long MAX_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

  /** Nanoseconds. A longer gap between two readings is a pause, in which nobody could renew. */
  private final long maxStep;

  private final long heartbeatMillis;

  /** Group time in nanoseconds, as of {@link #readAt} on the monotonic clock. */
  private long nanos;

  private long readAt;

  /** Group time in milliseconds at the election, and of the last entry. */
  private long electedAt;

  private long writtenAt;

  GroupTime(ReplicatedLogSettings.Timing timing) {
    this.maxStep = timing.shortest().toNanos();
    this.heartbeatMillis = timing.heartbeat().toMillis();
  }

  /** Starts a term at the given group time, whatever this member counted in an earlier term. */
  void lead(long fromMillis, long now) {
    nanos = TimeUnit.MILLISECONDS.toNanos(fromMillis);
    electedAt = fromMillis;
    writtenAt = fromMillis;
    readAt = now;
  }

  /** Returns the group time in milliseconds. It is at least 1, because 0 means "no timestamp". */
  long at(long now) {
    nanos += Math.clamp(now - readAt, 0, maxStep);
    readAt = now;
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos));
  }

  /** Follows the one jump that the applied time can make: to the time of a restored state. */
  void notBefore(long millis) {
    if (millis > writtenAt) {
      nanos = Math.max(nanos, TimeUnit.MILLISECONDS.toNanos(millis));
      writtenAt = millis;
    }
  }

  /** Returns the timestamp for an entry that is being appended. */
  long stamp(long now) {
    writtenAt = at(now);
    return writtenAt;
  }

  /**
   * Returns the group time at which the next entry is needed, or {@link Long#MAX_VALUE} if nothing
   * is waiting to expire. A change of leader then delays an expiry by at most a quarter of the time
   * that was left, within the interval limits. Early in a term the interval starts at one heartbeat
   * and doubles, so that time also advances when every leader is short-lived.
   *
   * @param nextDue the group time of the next expiry
   */
  long nextEntryAt(long nextDue) {
    if (nextDue == Long.MAX_VALUE || nextDue <= writtenAt) {
      return nextDue;
    }
    long byDue = Math.clamp((nextDue - writtenAt) / 4, MIN_INTERVAL_MILLIS, MAX_INTERVAL_MILLIS);
    long byAge = Math.max(heartbeatMillis, writtenAt - electedAt);
    return Math.min(nextDue, writtenAt + Math.min(byDue, byAge));
  }

  /** Converts a group time to this leader's monotonic clock. */
  long when(long millis) {
    return millis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : readAt + (TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis)) - nanos);
  }
}
