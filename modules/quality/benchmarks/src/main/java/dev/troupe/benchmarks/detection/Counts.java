package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.Outcome.Times;
import dev.troupe.benchmarks.results.Samples;
import java.util.ArrayList;
import java.util.List;

/** The counts for one detector at one threshold, summed over watchers and seeds. */
final class Counts {

  /** The crash was not detected before the peer restarted. */
  static final long MISSED = Long.MAX_VALUE;

  private long nodeNanos;
  int wrongSuspicions;
  int wrongFailures;
  private final List<Long> suspecting = new ArrayList<>();
  private final List<Long> failing = new ArrayList<>();

  /**
   * Creates an empty tally.
   *
   * @param nodeNanos the total uptime of all nodes
   */
  Counts(long nodeNanos) {
    this.nodeNanos = nodeNanos;
  }

  /** Records a crash, with the nanoseconds until it was permanently suspected and failed. */
  void detected(long suspected, long failed) {
    suspecting.add(suspected);
    failing.add(failed);
  }

  /** Adds the counts of other seeds. */
  void add(Counts other) {
    nodeNanos += other.nodeNanos;
    wrongSuspicions += other.wrongSuspicions;
    wrongFailures += other.wrongFailures;
    suspecting.addAll(other.suspecting);
    failing.addAll(other.failing);
  }

  /** Returns the results. */
  Outcome outcome() {
    return new Outcome(
        nodeNanos / 3.6e12,
        wrongSuspicions,
        wrongFailures,
        failing.size(),
        times(suspecting),
        times(failing));
  }

  private static Times times(List<Long> nanos) {
    var all = nanos.isEmpty() ? List.of(MISSED) : nanos;
    var seconds = Samples.of(all, it -> it == MISSED ? Double.POSITIVE_INFINITY : it / 1e9);
    return new Times(seconds.quantile(0.5), seconds.quantile(0.99));
  }
}
