package dev.troupe.coordination.ratelimit;

import dev.troupe.consensus.state.Ask;
import dev.troupe.consensus.state.Ask.Change;
import dev.troupe.coordination.lease.Lease;
import java.util.List;

/** The protocol of rate limits. Each node claims a share of the cluster-wide limit. */
public final class Limit {

  private Limit() {}

  /**
   * Claims a share, replacing the lease's previous one.
   *
   * @param perSecond the cluster-wide limit, which replaces the previous value
   * @param wanted the permits per second that the node needs; 0 returns the share
   */
  public record Claim(String name, long lease, long perSecond, long wanted)
      implements Change<Share>, Lease.Bound {}

  /**
   * A share, which is valid until the next claim or the end of the lease.
   *
   * @param thousandths in thousandths of a permit per second, because a limit may be lower than the
   *     number of nodes. It includes a part of what no node wants, and may be less than the fair
   *     share until other nodes have lowered theirs, so claim it again regularly
   */
  public record Share(long thousandths) {}

  public record Look(String name) implements Ask<View> {}

  public record View(long perSecond, List<Part> shares) {}

  public record Part(long lease, long wanted, double perSecond) {}
}
