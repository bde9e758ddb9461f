package dev.troupe.benchmarks.coordination;

import dev.troupe.benchmarks.load.Measured;
import dev.troupe.benchmarks.results.Samples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Measures coordination. Arguments: the results file, and a data folder. */
public final class CoordinationMain {

  private static final Duration WARM = Duration.ofMinutes(1);
  private static final Duration ROUND = Duration.ofSeconds(4);
  private static final int ROUNDS = 5;
  private static final List<Integer> CLIENTS = List.of(1, 16, 64);
  private static final int LEASES = 10_000;
  private static final int WATCHES = 100_000;
  private static final Duration LEASE = Duration.ofSeconds(2);

  private CoordinationMain() {}

  private static List<Measured> rounds(Callable<Measured> round) throws Exception {
    round.call(); // warm-up
    return Samples.repeat(ROUNDS, round);
  }

  public static void main(String[] arguments) throws Exception {
    var table = new CoordinationTable();
    try (var run = new CoordinationRun(Path.of(arguments[1]))) {
      run.handOvers(CLIENTS.getLast(), WARM); // JIT warm-up
      var handOvers = new ArrayList<List<Measured>>();
      for (int clients : CLIENTS) {
        handOvers.add(rounds(() -> run.handOvers(clients, ROUND)));
      }
      table.handOvers(CLIENTS, handOvers);
      table.renewals(LEASES, rounds(() -> run.renewals(LEASES, ROUND)));
      var takeOvers = Samples.repeat(11, () -> run.takeOver(LEASE).toMillis() / 1e3);
      table.takeOvers(LEASE.toMillis() / 1e3, takeOvers);
      table.watches(WATCHES, run.bytesOfAWatch(WATCHES));
    }
    table.loadInTheEnd();
    table.write(Path.of(arguments[0]));
  }
}
