package dev.troupe.consensus.extension;

import dev.troupe.core.node.MonotonicClock;
import org.apiguardian.api.API;

/** This node's leadership in one term. Thread-safe. */
@API(status = API.Status.EXPERIMENTAL)
public final class LeaderLease {

  private final long term;
  private final MonotonicClock clock;
  volatile long validUntil;

  LeaderLease(long term, MonotonicClock clock, long validUntil) {
    this.term = term;
    this.clock = clock;
    this.validUntil = validUntil;
  }

  /** Returns the fencing token, which is the term. Send it with every write. */
  public long token() {
    return term;
  }

  /** Returns whether no other node can be the leader now. A pause can still follow the check. */
  public boolean isValid() {
    return clock.nanos() < validUntil;
  }
}
