package dev.troupe.benchmarks.simulation;

import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.cluster.Shop;
import java.time.Duration;

/** A Pekko Cluster that serves sharded shopping carts, kept in the simulated database. */
record ShopRun(Shop shop, Simulation simulation) implements AutoCloseable {

  private static final int COMMANDS_A_SECOND = 5;

  /** Starts this many nodes, which have not formed a cluster yet. */
  static ShopRun of(int nodes) {
    Shop shop = new Shop();
    return new ShopRun(shop, shop.nodes(1, nodes).start());
  }

  /** Runs until all nodes are members, and one more minute. */
  void join() {
    Shop.awaitWholeCluster(simulation);
    simulation.runFor(Duration.ofMinutes(1));
  }

  void serve(Duration time) {
    shop.serve(simulation, (int) time.toSeconds() * COMMANDS_A_SECOND);
    simulation.runFor(time);
  }

  @Override
  public void close() {
    simulation.close();
  }
}
