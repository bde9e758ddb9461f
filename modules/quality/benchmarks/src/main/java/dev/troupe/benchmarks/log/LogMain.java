package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.load.Forks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs all contestants in turn for several rounds, each time in a new JVM with this JVM's flags,
 * and writes the results to the given file.
 */
public final class LogMain {

  private static final int ROUNDS = 5;
  private static final double SECONDS = 6;

  private LogMain() {}

  /**
   * Arguments: the results file, a data folder, and optionally the rounds and seconds per round.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path file = Path.of(arguments[0]).toAbsolutePath();
    Path folder = Path.of(arguments[1]).toAbsolutePath();
    int rounds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : ROUNDS;
    double seconds = arguments.length > 3 ? Double.parseDouble(arguments[3]) : SECONDS;
    Files.createDirectories(folder);
    var table = new LogTable(RawFsync.medianMicros(folder), rounds, seconds);
    for (int round = 1; round <= rounds; round++) {
      for (Contestant.Factory contestant : Contestant.Factory.all()) {
        System.err.printf("round %d of %d: %s%n", round, rounds, contestant.name());
        Path data = folder.resolve(round + "-" + contestant.name().replaceAll("[^A-Za-z]", ""));
        Files.createDirectories(data);
        table.add(
            contestant,
            Forks.results(Round.class, OneMain.class, contestant.name(), data, seconds));
      }
    }
    table.compare();
    table.write(file);
  }
}
