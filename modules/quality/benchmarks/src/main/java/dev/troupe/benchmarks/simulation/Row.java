package dev.troupe.benchmarks.simulation;

import dev.troupe.simulation.network.Messages;
import java.time.Duration;

/**
 * The measurement of one JVM.
 *
 * @param nodes the number of nodes that gossip or form a cluster; the chaos run ignores it
 * @param slice the virtual time of a round
 * @param warmUp the number of warm-up rounds
 */
record Row(Kind kind, int nodes, Messages messages, Duration slice, int warmUp, int rounds) {

  enum Kind {
    GOSSIP,
    CHAOS,
    CLUSTER
  }

  static Row gossip(int nodes, Messages messages, Duration slice) {
    return new Row(Kind.GOSSIP, nodes, messages, slice, 5, 5);
  }

  static Row chaos() {
    return new Row(Kind.CHAOS, 6, Messages.SERIALIZED, ChaosRun.LENGTH, 15, 5);
  }

  /** A Pekko Cluster with sharded, event-sourced entities. */
  static Row cluster(int nodes, Duration slice) {
    return new Row(Kind.CLUSTER, nodes, Messages.SERIALIZED, slice, 10, 5);
  }
}
