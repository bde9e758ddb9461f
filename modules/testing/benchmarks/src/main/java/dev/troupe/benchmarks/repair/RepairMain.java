package dev.troupe.benchmarks.repair;

import java.nio.file.Path;
import java.util.List;

/** Measures anti-entropy. Arguments: the results file, and a data folder. */
public final class RepairMain {

  private static final int KEYS = 1_000_000;
  private static final List<Integer> DIFFERING = List.of(0, 1, 10, 1_000, 100_000);

  private RepairMain() {}

  public static void main(String[] arguments) throws Exception {
    try (var run = new RepairRun(Path.of(arguments[1]))) {
      System.err.println("Filling two replicas; this takes a few minutes");
      run.fill(KEYS);
      var full = run.compareInFull();
      var table = new RepairTable(KEYS, (int) (full.bytes() / full.keys()));
      int times = 2;
      run.repair(0, times); // the first run computes all tree hashes
      for (int differing : DIFFERING) {
        table.repaired(differing, run.repair(differing, times++));
      }
      table.inFull(full);
      table.loadInTheEnd();
      table.write(Path.of(arguments[0]));
    }
  }
}
