package dev.troupe.simulation;

import dev.troupe.simulation.cluster.Shop;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Prints the hashes of runs with faults, for another JVM to compare. */
final class HashMain {

  /** Marks the results among the other output. */
  static final String PREFIX = "result: ";

  private HashMain() {}

  public static void main(String[] arguments) {
    results(arguments[0]).forEach(line -> System.out.println(PREFIX + line));
  }

  static List<String> results(String runs) {
    if (runs.equals("first")) {
      return Stream.of(1L, 2L, 1L).map(FirstRun::hash).toList();
    }
    return runs.equals("deployed")
        ? DeployedRun.hashesAndExplanation()
        : Stream.of(3, 4).flatMap(seed -> hashes(seed).stream()).toList();
  }

  /** With a Pekko Cluster, and without. */
  private static List<String> hashes(long seed) {
    return List.of(
        ReplicatedCounterTest.run(seed, Counter.Answers.WHEN_PERSISTED, null),
        Shop.runWithFaults(seed, Duration.ofMinutes(2)));
  }
}
