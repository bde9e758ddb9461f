package dev.troupe.benchmarks.repair;

import dev.troupe.benchmarks.repair.RepairRun.Repaired;
import dev.troupe.benchmarks.results.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures anti-entropy. Arguments: the results file, and a data folder. */
public final class RepairMain {

  private static final int KEYS = 1_000_000;
  private static final int ROUNDS = 5;
  private static final List<Integer> DIFFERING = List.of(0, 1, 10, 1_000, 100_000);

  private RepairMain() {}

  public static void main(String[] arguments) throws Exception {
    try (var run = new RepairRun(Path.of(arguments[1]))) {
      System.err.println("Filling two replicas; this takes a few minutes");
      run.fill(KEYS);
      var full = Samples.repeat(ROUNDS, run::compareInFull);
      var table = new RepairTable(KEYS, (int) (full.getFirst().bytes() / KEYS), ROUNDS);
      int times = 2;
      run.repair(0, times); // the first run computes all tree hashes
      for (int differing : DIFFERING) {
        var rounds = new ArrayList<Repaired>();
        for (int round = 0; round < ROUNDS; round++) {
          rounds.add(run.repair(differing, times++));
        }
        table.repaired(differing, rounds);
      }
      table.inFull(full);
      table.loadInTheEnd();
      table.write(Path.of(arguments[0]));
    }
  }
}
