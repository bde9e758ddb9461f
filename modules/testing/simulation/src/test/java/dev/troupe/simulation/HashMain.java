package dev.troupe.simulation;

import dev.troupe.simulation.cluster.Shop;
import java.time.Duration;
import java.util.List;

/** Prints the hashes of runs with faults, for another JVM to compare. */
final class HashMain {

  private HashMain() {}

  public static void main(String[] arguments) {
    for (String seed : arguments) {
      hashes(Long.parseLong(seed)).forEach(System.out::println);
    }
  }

  /** With a Pekko Cluster, and without. */
  static List<String> hashes(long seed) {
    return List.of(
        ReplicatedCounterTest.run(seed, Counter.Answers.WHEN_PERSISTED, null),
        Shop.runWithFaults(seed, Duration.ofMinutes(2)));
  }
}
