package dev.troupe.simulation.network;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** A distribution of delays. */
@FunctionalInterface
public interface Latency {

  /** Returns a non-negative delay in nanoseconds. */
  long nanos(RandomGenerator random);

  /** Returns a constant delay. */
  static Latency fixed(Duration time) {
    long nanos = time.toNanos();
    return random -> nanos;
  }

  /** Returns a uniform distribution from {@code min} to {@code max}. */
  static Latency between(Duration min, Duration max) {
    long from = min.toNanos();
    long to = max.toNanos();
    if (from < 0 || to < from) {
      throw new IllegalArgumentException(
          "a latency between %s and %s is impossible: give the smaller first".formatted(min, max));
    }
    return random -> random.nextLong(from, to + 1);
  }

  /** Returns an exponential distribution with the minimum {@code min} and the given mean. */
  static Latency exponential(Duration min, Duration mean) {
    long from = min.toNanos();
    long beyond = mean.toNanos() - from;
    if (from < 0 || beyond < 0) {
      throw new IllegalArgumentException(
          "a latency of at least %s cannot be %s on average".formatted(min, mean));
    }
    // StrictMath gives the same result on every JVM.
    return random -> from + (long) (-StrictMath.log(1 - random.nextDouble()) * beyond);
  }
}
