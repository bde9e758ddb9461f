package dev.troupe.benchmarks.detection;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Compares detectors, and writes the results to the given file and the plots next to it. */
public final class DetectionMain {

  private static final int SEEDS = 200;
  private static final Duration LENGTH = Duration.ofMinutes(10);

  private DetectionMain() {}

  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]).toAbsolutePath();
    var table = new DetectionTable(SEEDS, LENGTH);
    for (Scenario scenario : Scenario.values()) {
      for (Profile profile : Profile.values()) {
        List<Contestant> contestants =
            Contestants.of(profile).stream().filter(scenario::tells).toList();
        var done = new AtomicInteger();
        Runnable progress = () -> report(scenario + ", " + profile, done.incrementAndGet());
        table.add(
            scenario,
            profile,
            Comparison.run(scenario, profile, contestants, LENGTH, SEEDS, progress));
      }
    }
    table.write(file);
  }

  private static void report(String run, int seeds) {
    if (seeds % (SEEDS / 10) == 0) {
      System.err.printf("%s: %d of %d seeds%n", run, seeds, SEEDS);
    }
  }
}
