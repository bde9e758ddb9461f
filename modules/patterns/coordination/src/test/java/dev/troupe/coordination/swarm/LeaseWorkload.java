package dev.troupe.coordination.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.Outcome.Answered;
import dev.troupe.coordination.lease.Lease;
import dev.troupe.coordination.lock.Lock;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Clients of the low-level protocol take leases, compete for a semaphore, and never renew. No lease
 * expires while its holder may count on it, and the semaphore never has too many holders.
 */
final class LeaseWorkload implements Workload {

  private static final int PERMITS = 2;
  private static final long TTL_MILLIS = 4_000;

  /** The TTL less {@code max-clock-drift}. */
  private static final long SAFE_NANOS = TTL_MILLIS * 950_000;

  private final Cluster cluster;
  private final RandomGenerator random;

  /** Until when each lease's holder counts on it. */
  private final Map<Long, Long> validUntil = new TreeMap<>();

  private final Map<Long, Long> leaseByToken = new TreeMap<>();

  LeaseWorkload(Cluster cluster) {
    this.cluster = cluster;
    random = cluster.swarm().random("leases");
  }

  private boolean isValid(long lease) {
    return cluster.nanos() < validUntil.get(lease);
  }

  @Override
  public void step() {
    if (random.nextBoolean()) {
      grant(cluster.anyNode());
    }
    var granted = validUntil.keySet().stream().filter(this::isValid).toList();
    if (granted.isEmpty()) {
      return;
    }
    cluster.send(
        cluster.anyNode(),
        new Lease.Browse(granted.getFirst() - 1, 1_000),
        outcome -> {
          if (outcome instanceof Answered<Lease.Page>(Lease.Page page)) {
            var live = page.leases().stream().map(Lease.Details::lease).toList();
            long last =
                live.size() < page.total() && !live.isEmpty() ? live.getLast() : Long.MAX_VALUE;
            assertThat(
                    granted.stream().filter(it -> isValid(it) && it <= last && !live.contains(it)))
                .as("leases that expired before their TTL")
                .isEmpty();
          }
        });
  }

  private void grant(String node) {
    long sent = cluster.nanos();
    cluster.send(
        node,
        new Lease.Grant(node, TTL_MILLIS),
        outcome -> {
          if (outcome instanceof Answered<Lease.Granted>(Lease.Granted(long lease))) {
            assertThat(validUntil.put(lease, sent + SAFE_NANOS)).as("a reused lease id").isNull();
            acquire(node, lease);
          }
        });
  }

  private void acquire(String node, long lease) {
    cluster.send(
        node,
        new Lock.Acquire("semaphore", lease, node, PERMITS, false, 0),
        outcome -> {
          if (outcome instanceof Answered<Lock.Reply>(Lock.Acquired(long token))) {
            assertThat(leaseByToken.put(token, lease)).as("a reused token").isNull();
            assertThat(leaseByToken.values().stream().filter(this::isValid))
                .as("holders of the semaphore")
                .hasSizeLessThanOrEqualTo(PERMITS);
          }
        });
  }

  @Override
  public void verify(Duration timeout) {
    cluster.eventually(
        timeout,
        "no lock is held by a dead owner",
        new Lock.Look("semaphore"),
        view -> view.holders().isEmpty());
  }
}
