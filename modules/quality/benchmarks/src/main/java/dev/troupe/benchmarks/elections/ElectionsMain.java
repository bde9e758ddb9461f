package dev.troupe.benchmarks.elections;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures elections, and writes the results to the given file and the plots next to it. */
public final class ElectionsMain {

  private static final int TRIALS = 1_000;
  private static final Duration CAP = Duration.ofSeconds(10);

  private final Path file;
  private final int trials;
  private final Duration cap;
  private final ElectionsTable table;

  ElectionsMain(Path file, int trials, Duration cap) {
    this.file = file;
    this.trials = trials;
    this.cap = cap;
    this.table = new ElectionsTable(trials, cap);
  }

  public static void main(String[] arguments) throws IOException {
    int trials = arguments.length > 1 ? Integer.parseInt(arguments[1]) : TRIALS;
    new ElectionsMain(Path.of(arguments[0]).toAbsolutePath(), trials, CAP).run();
  }

  void run() throws IOException {
    for (boolean preVote : new boolean[] {false, true}) {
      half("Varying the randomization range", "randomness", Range.RANDOMNESS, preVote);
      half("Varying the timeout", "length", Range.LENGTH, preVote);
    }
    table.write(file);
  }

  private void half(String title, String name, List<Range> ranges, boolean preVote) {
    String switched = preVote ? "on" : "off";
    String whole = title + ", pre-vote " + switched;
    String picture = "elections-%s-pre-vote-%s.svg".formatted(name, switched);
    List<Times> all = new ArrayList<>();
    for (Range range : ranges) {
      System.err.printf("%s, pre-vote %s: %,d trials%n", range, switched, trials);
      all.add(Times.measure(range, preVote, trials, cap));
    }
    // The wide spread of the first half needs a logarithmic scale, as in the figure.
    boolean logarithmic = ranges == Range.RANDOMNESS;
    table.add(whole, picture, ElectionCurves.plot(whole, logarithmic, all), all);
  }
}
