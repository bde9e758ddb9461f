package dev.troupe.replication.store;

/**
 * The consistency level: how many of a key's replicas must reply (Gifford, "Weighted voting for
 * replicated data", SOSP 1979; Dynamo §4.5). A read is guaranteed to see a write if R + W > N, as
 * with {@code QUORUM} and {@code QUORUM}, or {@code ONE} and {@code ALL}.
 */
public enum Level {
  /** One replica. Fast, and available while any replica is, but a read may be stale. */
  ONE,
  /**
   * A majority of the replicas in the coordinator's zone, or of all replicas if that zone has none.
   * A read is guaranteed to see only writes made at this level in the same zone.
   */
  ZONE,
  /**
   * For a write, Dynamo's sloppy quorum: a majority, where a hint on another node counts in the
   * place of an unavailable replica. It is as durable as {@code QUORUM}, but no read is guaranteed
   * to see it until the hints are replayed. For a read, the same as {@code ONE}.
   */
  SLOPPY,
  /** A majority of the replicas. */
  QUORUM,
  /** Every replica. Requests fail while any is unavailable. */
  ALL;

  /**
   * Returns how many replies this level needs.
   *
   * @param replicationFactor the replication factor
   */
  public int needed(int replicationFactor) {
    return switch (this) {
      case ONE -> 1;
      case ZONE, SLOPPY, QUORUM -> replicationFactor / 2 + 1;
      case ALL -> replicationFactor;
    };
  }
}
