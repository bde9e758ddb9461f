package dev.troupe.benchmarks.detection;

import java.time.Duration;
import java.util.SplittableRandom;

/** The random distributions for schedules. Durations are in nanoseconds. */
final class Distributions {

  private final SplittableRandom random;

  Distributions(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** Returns an independent generator, so that using one does not shift the other's values. */
  Distributions split() {
    return new Distributions(random.nextLong());
  }

  SplittableRandom random() {
    return random;
  }

  boolean chance(double share) {
    return random.nextDouble() < share;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  long between(Duration min, Duration max) {
    return random.nextLong(min.toNanos(), max.toNanos() + 1);
  }

  /** Returns the time until the next event of a Poisson process. */
  long gap(Duration mean) {
    return (long) (-StrictMath.log(1 - random.nextDouble()) * mean.toNanos());
  }

  /**
   * Returns a log-normal duration.
   *
   * @param sigma the standard deviation of the logarithm
   * @param max the cap
   */
  long logNormal(Duration median, double sigma, Duration max) {
    double length = median.toNanos() * StrictMath.exp(sigma * random.nextGaussian());
    return (long) Math.min(length, max.toNanos());
  }
}
