package dev.troupe.consensus.replicatedlog;

import java.time.Duration;

/**
 * The consistency level of a read, which determines its cost.
 *
 * @param bound the maximum staleness for {@link Level#BOUNDED}; otherwise zero
 */
public record ReadPolicy(Level level, Duration bound) {

  /** The levels, from the strongest to the cheapest. */
  public enum Level {
    /**
     * Sees every write acknowledged before the read began. Costs a round trip to a quorum (thesis
     * §6.4). A read that arrives during the round trip for earlier reads waits for the next.
     */
    LINEARIZABLE,
    /**
     * Linearizable as long as the rates of the members' monotonic clocks differ by at most {@code
     * max-clock-drift}. Needs no round trip to a quorum while the leader holds its lease (thesis
     * §6.4.1).
     */
    LEASE,
    /**
     * Served by the receiving member if its state is no older than the bound, and otherwise
     * rejected. Makes the same assumption about clocks as {@link #LEASE}.
     */
    BOUNDED,
    /** Served by the receiving member, however stale its state is. */
    LOCAL
  }

  public static final ReadPolicy LINEARIZABLE = new ReadPolicy(Level.LINEARIZABLE, Duration.ZERO);
  public static final ReadPolicy LEASE = new ReadPolicy(Level.LEASE, Duration.ZERO);
  public static final ReadPolicy LOCAL = new ReadPolicy(Level.LOCAL, Duration.ZERO);

  public static ReadPolicy bounded(Duration bound) {
    return new ReadPolicy(Level.BOUNDED, bound);
  }
}
