package com.example.market;

import dev.troupe.simulation.Swarm;

/**
 * Documented options of Pekko Cluster, Sharding, Singleton and Distributed Data. It omits those
 * that only affect logging, those that change the tolerated pause, and several data centers. Pekko
 * turns {@code pruning-interval = off} into a busy loop.
 */
final class PekkoOptions {
  /** One option under {@code pekko.cluster} per line, with its alternatives. */
  private static final String OPTIONS =
      """
      down-removal-margin = 1s | 30s
      allow-weakly-up-members = off | 1s
      min-nr-of-members = 2 | 3 | 4
      role.market.min-nr-of-members = 2 | 4
      run-coordinated-shutdown-when-down = off
      shutdown-after-unsuccessful-join-seed-nodes = 30s
      quarantine-removed-node-after = 1s
      seed-node-timeout = 1s | 10s
      retry-unsuccessful-join-after = off | 10s
      periodic-tasks-initial-delay = 300ms | 3s
      gossip-interval = 500ms | 1s
      gossip-different-view-probability = 0.5 | 1.0
      leader-actions-interval = 2s
      unreachable-nodes-reaper-interval = 500ms
      publish-stats-interval = 5s
      failure-detector.monitored-by-nr-of-members = 2
      multi-data-center.self-data-center = east
      configuration-compatibility-check.enforce-on-join = off
      split-brain-resolver = {active-strategy = keep-oldest} | {active-strategy = down-all} | {active-strategy = static-quorum, static-quorum.quorum-size = 3}
      split-brain-resolver.down-all-when-unstable = off
      singleton.role = market
      singleton.use-lease = troupe.lease
      singleton.hand-over-retry-interval = 2s
      singleton-proxy.buffer-size = 100
      sharding.guardian-name = shards
      sharding.role = market
      sharding.number-of-shards = 1 | 10
      sharding = {remember-entities = on} | {remember-entities = on, remember-entities-store = eventsourced}
      sharding.entity-recovery-strategy = constant
      sharding.state-store-mode = persistence
      sharding.snapshot-after = 3
      sharding.passivation = {strategy = none} | {default-idle-strategy.idle-entity.timeout = 3s} | {strategy = default-strategy}
      sharding.rebalance-interval = 2s
      sharding.least-shard-allocation-strategy.rebalance-absolute-limit = 20
      sharding.handoff-timeout = 60s
      sharding.updating-state-timeout = 5s
      sharding.coordinator-state = {write-majority-plus = all, read-majority-plus = all} | {write-majority-plus = 1}
      sharding.coordinator-singleton.use-lease = troupe.lease
      sharding.coordinator-singleton.singleton-name = instance
      sharding.coordinator-singleton-role-override = off
      sharding.use-lease = troupe.lease
      sharding.distributed-data.durable.keys = []
      sharding.distributed-data.prefer-oldest = off
      distributed-data.name = replicator
      distributed-data.role = market | absent
      distributed-data.gossip-interval = 5s
      distributed-data.delta-crdt.enabled = off
      distributed-data.durable.keys = ["*"]
      distributed-data.pruning-interval = 10s
      """;

  private PekkoOptions() {}

  static String choose(Swarm swarm) {
    var settings = new StringBuilder("pekko.cluster.roles = [market]\n");
    for (String line : OPTIONS.lines().toList()) {
      String[] option = line.split(" = ", 2);
      if (swarm.enabled(option[0], 0.2)) {
        String value = swarm.pick(option[0] + " value", option[1].split(" \\| "));
        settings.append("pekko.cluster.%s = %s\n".formatted(option[0], value));
      }
    }
    return settings.toString();
  }
}
