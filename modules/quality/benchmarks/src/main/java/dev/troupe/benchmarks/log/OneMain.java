package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.load.Forks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs one contestant in this JVM: warms up, and prints one round per concurrency level. */
final class OneMain {

  static final List<Integer> DEPTHS = List.of(1, 100);

  private OneMain() {}

  /** Arguments: the contestant's name, a folder, and seconds. */
  public static void main(String[] arguments) {
    int code = 0;
    try {
      run(arguments);
    } catch (Exception | LinkageError e) {
      e.printStackTrace();
      code = 70;
    }
    System.exit(code); // some libraries leave threads running
  }

  private static void run(String[] arguments) throws Exception {
    Duration time = Duration.ofMillis((long) (1_000 * Double.parseDouble(arguments[2])));
    try (var contestant = named(arguments[0]).starter().start(Path.of(arguments[1]))) {
      // The warm-up is recorded too, because the first recording makes the JVM discard compiled
      // code.
      for (int outstanding : DEPTHS.reversed()) {
        round(contestant, outstanding, contestant.warmUp());
      }
      for (int outstanding : DEPTHS) {
        Forks.report(round(contestant, outstanding, time));
      }
    }
  }

  static Round round(Contestant contestant, int outstanding, Duration time)
      throws InterruptedException {
    try (var fsyncs = new FsyncCounter()) {
      long unseen = contestant.uncountedFsyncs();
      var before = ResourceUsage.now();
      var measured = Driver.run(contestant, outstanding, time);
      var usage = ResourceUsage.now().since(before);
      long forced = fsyncs.end() + contestant.uncountedFsyncs() - unseen;
      return Round.of(outstanding, measured, forced, usage);
    }
  }

  static Contestant.Factory named(String name) {
    return Contestant.Factory.all().stream()
        .filter(factory -> factory.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no contestant is called " + name));
  }
}
