package dev.troupe.coordination;

import dev.troupe.coordination.lease.Leases;
import java.time.Duration;

/** Finds the leases that might expire while the followers wait for a dead leader. */
final class ShortLeases {

  /** The default TTL, which outlasts a failover with the usual leader timeout. */
  private static final long LONG_TTL_MILLIS = Duration.ofSeconds(10).toMillis();

  /** Covers a new lease of which this member has not learned when the leader fails. */
  private final boolean areConfigured;

  /** No lease up to this id is short. Ids rise and TTLs never change, so one check suffices. */
  private long checked;

  ShortLeases(Duration configuredTtl) {
    this.areConfigured = configuredTtl.toMillis() < LONG_TTL_MILLIS;
  }

  boolean mayBeAmong(Leases leases) {
    while (!areConfigured && checked < leases.last()) {
      var next = leases.held().higherEntry(checked);
      if (next != null && next.getValue().millis() < LONG_TTL_MILLIS) {
        return true;
      }
      checked = next == null ? leases.last() : next.getKey();
    }
    return areConfigured;
  }

  /** Checks all leases again, because the state was replaced. */
  void reset() {
    checked = 0;
  }
}
