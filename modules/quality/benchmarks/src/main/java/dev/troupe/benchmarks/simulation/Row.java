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

  String[] arguments() {
    return new String[] {
      kind.name(),
      String.valueOf(nodes),
      messages.name(),
      slice.toString(),
      String.valueOf(warmUp),
      String.valueOf(rounds)
    };
  }

  static Row of(String[] arguments) {
    return new Row(
        Kind.valueOf(arguments[0]),
        Integer.parseInt(arguments[1]),
        Messages.valueOf(arguments[2]),
        Duration.parse(arguments[3]),
        Integer.parseInt(arguments[4]),
        Integer.parseInt(arguments[5]));
  }
}
