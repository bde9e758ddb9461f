package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Computes the leader's lease and its check-quorum deadline. Both count from the <em>sending</em>
 * of the latest message that a quorum acknowledged (thesis §6.2, §6.4.1).
 */
final class Lease {

  private static final long NEVER = Long.MIN_VALUE;
  private static final long MAX_LAPSE = Duration.ofSeconds(10).toNanos();

  private final Server server;
  private final ReplicatedLogSettings.Timing timing;
  private final Replication replication;
  private final LeadershipTransfer handover;
  private final BooleanSupplier canReadmit;
  private final long electedAt;
  private long told;

  /** When a renewal last came in time to be of use. */
  private long heldAt;

  /** How long the latest renewal took from the sending to the quorum's response. */
  private long roundTrip;

  Lease(
      Server server,
      Replication replication,
      LeadershipTransfer handover,
      BooleanSupplier canReadmit,
      long electedAt) {
    this.server = server;
    this.timing = server.settings.timing();
    this.replication = replication;
    this.handover = handover;
    this.canReadmit = canReadmit;
    this.electedAt = electedAt;
    this.heldAt = electedAt;
  }

  /**
   * Returns when this leader must step down unless a quorum responds. While all voters respond, it
   * stays even if too many of them have new journals, because only a leader can re-admit them. It
   * has no lease in the meantime.
   */
  long quorumLostAt() {
    // A round trip queues on two busy nodes. Waiting longer here delays no successor of a dead
    // leader. Late responses still prove that the quorum is there, so they extend the wait.
    long grace = server.leaderGrace();
    long timeout = timing.shortest().toNanos() + 3 * grace + Math.min(roundTrip, 2 * grace);
    long own = Long.MAX_VALUE - timeout;
    long confirmed = replication.confirmed(own);
    if (canReadmit.getAsBoolean()) {
      confirmed = Math.max(confirmed, Math.min(own, replication.confirmedByAll()));
    }
    return Math.max(confirmed, electedAt) + timeout;
  }

  /**
   * Returns until when no other member can be elected. There is no such time once {@code
   * TimeoutNow} was sent, because the voters then do not wait for the lease to expire.
   */
  long until(long now) {
    long confirmed = replication.confirmed(now);
    return handover.sentTimeoutNow() || confirmed == NEVER
        ? NEVER
        : confirmed + timing.lease().toNanos();
  }

  boolean isValidAt(long now) {
    return now < until(now);
  }

  long left(long now) {
    return isValidAt(now) ? until(now) - now : 0;
  }

  /** Returns the lease's new expiry if it has been extended since the last call. */
  Optional<Long> renewal(long now) {
    long until = until(now);
    if (until <= told) {
      return Optional.empty();
    }
    told = until;
    roundTrip = Math.max(0, now - (until - timing.lease().toNanos()));
    if (now < until) {
      heldAt = now;
    }
    return Optional.of(until);
  }

  /** Whether the quorum responds, but for a long time only after the lease has expired. */
  boolean isAlwaysRenewedLate() {
    return told > heldAt + timing.lease().toNanos() + MAX_LAPSE;
  }

  /** Returns until when a subscriber may still act on the lease. */
  long promised() {
    return handover.sentTimeoutNow() ? NEVER : told;
  }
}
