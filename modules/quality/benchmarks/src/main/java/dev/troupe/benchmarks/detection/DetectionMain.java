package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.Comparison.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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
        var progress = new Progress(scenario + ", " + profile, SEEDS);
        List<Row> rows =
            Comparison.run(scenario, profile, contestants, LENGTH, SEEDS, progress::one);
        table.add(scenario, profile, rows);
      }
    }
    table.write(file);
  }
}
