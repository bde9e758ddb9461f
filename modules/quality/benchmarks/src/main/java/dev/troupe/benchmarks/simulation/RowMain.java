package dev.troupe.benchmarks.simulation;

import dev.troupe.benchmarks.load.Forks;
import dev.troupe.benchmarks.load.GossipCluster;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Measures one row, in a JVM of its own. */
record RowMain(Row row, Measured measured) {

  /** With fewer nodes, the JVM's own heap fluctuations of a few MiB exceed their memory use. */
  private static final int ENOUGH_TO_WEIGH = 1_000;

  private static final int CHAOS_RUNS_A_ROUND = 10;

  public static void main(String[] arguments) throws IOException {
    var run = new RowMain(Forks.decode(arguments[0], Row.class), new Measured());
    switch (run.row.kind()) {
      case GOSSIP -> run.gossip();
      case CHAOS -> run.chaos();
      case CLUSTER -> run.cluster();
    }
    Forks.report(run.measured);
  }

  private void gossip() {
    try (Simulation small = gossiping(10, new Gossip.Counts())) { // loads the classes
      small.runFor(Duration.ofSeconds(1));
    }
    long before = Usage.heapBytes();
    var counts = new Gossip.Counts();
    try (Simulation run = start(() -> gossiping(row.nodes(), counts))) {
      run.runFor(Duration.ofNanos(1)); // every guardian has started and waits for its first tick
      long used = Usage.heapBytes() - before;
      if (row.nodes() >= ENOUGH_TO_WEIGH) {
        measured.add(Measured.MEMORY, used / 1024.0 / row.nodes());
      }
      for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
        long messages = counts.all();
        long rumors = counts.rumors;
        double seconds = Usage.cpuSeconds(() -> run.runFor(row.slice()));
        if (round >= row.warmUp()) {
          measured.add(Measured.MESSAGES, (counts.all() - messages) / seconds);
          measured.add(Measured.CROSSING, (counts.rumors - rumors) / seconds);
          measured.add(Measured.VIRTUAL, row.slice().toNanos() / 1e9 / seconds);
        }
      }
    }
  }

  private void cluster() {
    for (int i = 0; i < 5; i++) { // class loading and JIT warm-up
      try (ShopRun small = ShopRun.of(5)) {
        small.join();
      }
    }
    long before = Usage.heapBytes();
    try (ShopRun run = start(() -> ShopRun.of(row.nodes()))) {
      run.join();
      measured.add(Measured.MEMORY, (Usage.heapBytes() - before) / 1024.0 / row.nodes());
      for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
        double seconds = Usage.cpuSeconds(() -> run.serve(row.slice()));
        if (round >= row.warmUp()) {
          measured.add(Measured.VIRTUAL, row.slice().toNanos() / 1e9 / seconds);
        }
      }
    }
  }

  private void chaos() {
    for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
      var seeds = LongStream.range(round * CHAOS_RUNS_A_ROUND, (round + 1) * CHAOS_RUNS_A_ROUND);
      double seconds = Usage.cpuSeconds(() -> seeds.forEach(ChaosRun::run));
      if (round >= row.warmUp()) {
        double virtual = CHAOS_RUNS_A_ROUND * ChaosRun.LENGTH.toNanos() / 1e9;
        measured.add(Measured.VIRTUAL, virtual / seconds);
      }
    }
  }

  private Simulation gossiping(int nodes, Gossip.Counts counts) {
    return Simulation.seeded(1)
        .nodes(nodes, node -> Gossip.create(node, nodes, counts))
        .messages(row.messages())
        .blockedAfter(GossipCluster.OVERLOADED)
        .start();
  }

  /** Starts a run, and records the CPU time of that. */
  private <R> R start(Supplier<R> run) {
    var started = new AtomicReference<R>();
    measured.add(Measured.START, Usage.cpuSeconds(() -> started.set(run.get())));
    return started.get();
  }
}
