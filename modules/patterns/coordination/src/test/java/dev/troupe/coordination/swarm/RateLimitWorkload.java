package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.ratelimit.RateLimiter;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** All nodes call more often than the limit allows. Together they stay within it. */
final class RateLimitWorkload implements Workload {

  private static final int PER_SECOND = 8;

  /** One second's permits and one per node, plus a share that is used during its handover. */
  private static final int BURST = 2 * PER_SECOND + Cluster.NODES.size();

  private final Cluster cluster;
  private final Set<String> admitted = new TreeSet<>();

  /** A leaky bucket of the admitted calls. */
  private double level;

  private long levelAt;

  RateLimitWorkload(Cluster cluster) {
    this.cluster = cluster;
    cluster.simulation().always("the cluster keeps to the rate limit", () -> level <= BURST);
  }

  @Override
  public void step() {
    Cluster.NODES.forEach(node -> cluster.on(node, this::callOften));
  }

  private void callOften(Cluster.Host host) {
    var limiter = RateLimiter.start(host.coordination(), "bank", PER_SECOND);
    for (int i = 0; i < 4; i++) {
      if (limiter.tryAcquire()) {
        level = Math.max(0, level - (cluster.nanos() - levelAt) * PER_SECOND / 1e9) + 1;
        levelAt = cluster.nanos();
        admitted.add(host.name());
      }
    }
  }

  @Override
  public void verify(Duration timeout) {
    admitted.clear();
    long deadline = cluster.nanos() + timeout.toNanos();
    while (admitted.size() < Cluster.NODES.size() && cluster.nanos() < deadline) {
      step();
      cluster.simulation().runFor(Duration.ofMillis(500));
    }
    assertThat(admitted).as("nodes that have a share again").containsAll(Cluster.NODES);
  }
}
