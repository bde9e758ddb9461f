package dev.troupe.benchmarks.load;

import dev.troupe.benchmarks.results.Samples;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The results of one round.
 *
 * @param nanos the latency of each successful request, ascending
 * @param failed the number of unexpected and missing responses
 * @param took the length of the round
 */
public record Measured(long[] nanos, long failed, Duration took) {

  public Measured {
    nanos = nanos.clone();
    Arrays.sort(nanos);
  }

  public long count() {
    return nanos.length;
  }

  public double perSecond() {
    return count() / (took.toNanos() / 1e9);
  }

  /**
   * Returns a latency quantile in milliseconds; 0 if there was no response.
   *
   * @param share the quantile, from 0 to 1
   */
  public double millis(double share) {
    if (nanos.length == 0) {
      return 0;
    }
    int place = (int) Math.ceil(share * nanos.length) - 1;
    return nanos[Math.clamp(place, 0, nanos.length - 1)] / 1e6;
  }

  /** Returns the median over the rounds. */
  public static <R> double median(List<R> rounds, ToDoubleFunction<R> of) {
    return Samples.of(rounds, of).median();
  }

  /** Formats the median rate of the rounds, with the lowest and the highest in parentheses. */
  public static String rates(List<Measured> rounds) {
    return Samples.of(rounds, Measured::perSecond).format("%,.0f");
  }

  static Measured of(List<Measured> clients, Duration took) {
    return new Measured(
        clients.stream().flatMapToLong(client -> Arrays.stream(client.nanos)).toArray(),
        clients.stream().mapToLong(Measured::failed).sum(),
        took);
  }
}
