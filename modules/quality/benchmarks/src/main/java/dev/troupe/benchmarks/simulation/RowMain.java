package dev.troupe.benchmarks.simulation;

import dev.troupe.benchmarks.load.Forks;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.LongStream;

/** Measures one row, in a JVM of its own. */
final class RowMain {

  /** With fewer nodes, the JVM's own heap fluctuations of a few MiB exceed their memory use. */
  private static final int ENOUGH_TO_WEIGH = 1_000;

  private static final int CHAOS_RUNS_A_ROUND = 10;

  private RowMain() {}

  public static void main(String[] arguments) throws IOException {
    Forks.report(measure(Forks.decode(arguments[0], Row.class)));
  }

  static Measured measure(Row row) {
    return switch (row.kind()) {
      case GOSSIP -> gossip(row);
      case CHAOS -> chaos(row);
      case CLUSTER -> cluster(row);
    };
  }

  private static Measured gossip(Row row) {
    Measured measured = new Measured();
    try (GossipRun small = new GossipRun(10, row.messages())) { // loads the classes
      small.runFor(Duration.ofSeconds(1));
    }
    long before = Heap.usedBytes();
    GossipRun[] started = new GossipRun[1];
    measured.add(
        Measured.START, Cpu.seconds(() -> started[0] = new GossipRun(row.nodes(), row.messages())));
    try (GossipRun run = started[0]) {
      run.runFor(Duration.ofNanos(1)); // every guardian has started and waits for its first tick
      long used = Heap.usedBytes() - before;
      if (row.nodes() >= ENOUGH_TO_WEIGH) {
        measured.add(Measured.MEMORY, used / 1024.0 / row.nodes());
      }
      for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
        long messages = run.counts().all();
        long rumors = run.counts().rumors;
        double seconds = Cpu.seconds(() -> run.runFor(row.slice()));
        if (round >= row.warmUp()) {
          measured.add(Measured.MESSAGES, (run.counts().all() - messages) / seconds);
          measured.add(Measured.CROSSING, (run.counts().rumors - rumors) / seconds);
          measured.add(Measured.VIRTUAL, row.slice().toNanos() / 1e9 / seconds);
        }
      }
    }
    return measured;
  }

  private static Measured cluster(Row row) {
    Measured measured = new Measured();
    for (int i = 0; i < 5; i++) { // class loading and JIT warm-up
      try (ShopRun small = ShopRun.of(5)) {
        small.join();
      }
    }
    long before = Heap.usedBytes();
    ShopRun[] started = new ShopRun[1];
    measured.add(Measured.START, Cpu.seconds(() -> started[0] = ShopRun.of(row.nodes())));
    try (ShopRun run = started[0]) {
      run.join();
      measured.add(Measured.MEMORY, (Heap.usedBytes() - before) / 1024.0 / row.nodes());
      for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
        double seconds = Cpu.seconds(() -> run.serve(row.slice()));
        if (round >= row.warmUp()) {
          measured.add(Measured.VIRTUAL, row.slice().toNanos() / 1e9 / seconds);
        }
      }
    }
    return measured;
  }

  private static Measured chaos(Row row) {
    Measured measured = new Measured();
    for (int round = 0; round < row.warmUp() + row.rounds(); round++) {
      var seeds = LongStream.range(round * CHAOS_RUNS_A_ROUND, (round + 1) * CHAOS_RUNS_A_ROUND);
      double seconds = Cpu.seconds(() -> seeds.forEach(ChaosRun::run));
      if (round >= row.warmUp()) {
        double virtual = CHAOS_RUNS_A_ROUND * ChaosRun.LENGTH.toNanos() / 1e9;
        measured.add(Measured.VIRTUAL, virtual / seconds);
      }
    }
    return measured;
  }
}
