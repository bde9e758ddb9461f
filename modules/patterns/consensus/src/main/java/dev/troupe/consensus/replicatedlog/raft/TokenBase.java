package dev.troupe.consensus.replicatedlog.raft;

import org.apiguardian.api.API;

/**
 * Where a group's last restore or forced new cluster has left its tokens. Each {@link TokenFloor}
 * lift counts from here.
 *
 * @param token 0 if it had neither
 * @param since the clock from which the lifts count, as a token. The first lift sets it; 0 before
 */
@API(status = API.Status.INTERNAL)
public record TokenBase(long token, long since) {

  /** Allows for an average of 62,500 tokens per second. */
  private static final int SLOWDOWN = 16;

  public static TokenBase at(long token) {
    return new TokenBase(token, 0);
  }

  /** Returns the base after a lift. One that is ahead of the clock counts from now. */
  public TokenBase liftedAt(long clock) {
    return since == 0 ? new TokenBase(token, Math.min(first(), clock)) : this;
  }

  /** Returns the token after which the group continues after that lift. */
  public long floorAt(long clock) {
    return first() + Math.max(0, clock - liftedAt(clock).since) / SLOWDOWN;
  }

  TokenBase atLeast(long other) {
    return new TokenBase(Math.max(token, other), since);
  }

  private long first() {
    return Math.max(token, Seed.FIRST_TERM);
  }
}
