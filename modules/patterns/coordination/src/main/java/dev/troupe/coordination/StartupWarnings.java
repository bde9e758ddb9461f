package dev.troupe.coordination;

import com.typesafe.config.Config;
import java.util.Optional;

/** Detects settings that are valid, but can take a node or the whole cluster down. */
final class StartupWarnings {

  /** Keys; jobs; leases with locks and rate limit shares; idempotency keys. */
  private static final int POOLS = 4;

  /** The state, the snapshot that is being written, and one that is being received. */
  private static final int COPIES = 3;

  private static final String RESOLVER = "pekko.cluster.split-brain-resolver.";

  private StartupWarnings() {}

  /** Warns if a member's heap cannot hold the state when all pools are full. */
  static Optional<String> smallHeap(CoordinationSettings settings, long heapBytes) {
    long required = COPIES * (POOLS * settings.maxBytes() + settings.historyBytes());
    if (heapBytes >= required) {
      return Optional.empty();
    }
    return Optional.of(
        "The heap of %d MiB is too small for troupe.coordination.max-bytes = %d and history-bytes = %d, which need %d MiB. Clients can make this node run out of memory. Raise -Xmx, or lower the limits on all voters."
            .formatted(
                heapBytes >> 20, settings.maxBytes(), settings.historyBytes(), required >> 20));
  }

  /**
   * Warns a node that does not vote if its survival depends on the voters. No fallback would be
   * safe: it cannot tell lost voters from voters that hold the lease beyond a partition.
   */
  static Optional<String> leaseMajority(Config config, boolean isVoter) {
    if (isVoter
        || !has(config, RESOLVER + "active-strategy", "lease-majority")
        || !has(config, RESOLVER + "lease-majority.lease-implementation", "troupe.lease")) {
      return Optional.empty();
    }
    return Optional.of(
        "The split brain resolver uses lease-majority with troupe.lease, but this node is not in troupe.replicated-log.voters. If a majority of the voters fails, all nodes are downed, even if most of them are healthy. Make every node a voter, or set %sactive-strategy = keep-majority."
            .formatted(RESOLVER));
  }

  private static boolean has(Config config, String key, String value) {
    return config.hasPath(key) && config.getString(key).equals(value);
  }
}
