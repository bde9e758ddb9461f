package dev.troupe.benchmarks.load;

import dev.troupe.benchmarks.results.Results;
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

  /** Divides a CPU time among the successful requests. */
  public double microsEach(Duration total) {
    return total.toNanos() / 1e3 / count();
  }

  /** Returns this round, and throws {@link IllegalStateException} if a request has failed. */
  public Measured requireNoFailures() {
    if (failed > 0) {
      throw new IllegalStateException(failed + " requests failed");
    }
    return this;
  }

  /** Returns the median over the rounds. */
  public static <R> double median(List<R> rounds, ToDoubleFunction<R> of) {
    return Samples.of(rounds, of).median();
  }

  /** Formats the median rate of the rounds, with the lowest and the highest in parentheses. */
  public static String rates(List<Measured> rounds) {
    return Samples.of(rounds, Measured::perSecond).format("%,.0f");
  }

  /** Formats three cells of a table: the rates, and the medians of p50 and p99. */
  public static String cells(List<Measured> rounds) {
    double p50 = median(rounds, round -> round.millis(0.5));
    double p99 = median(rounds, round -> round.millis(0.99));
    return Results.format("%s | %.1f ms | %.1f ms", rates(rounds), p50, p99);
  }

  /** Returns the failed requests of all rounds. */
  public static long failures(List<Measured> rounds) {
    return rounds.stream().mapToLong(Measured::failed).sum();
  }

  /** Merges the results of concurrent clients. */
  public static Measured of(List<Measured> clients, Duration took) {
    long[] nanos = clients.stream().flatMapToLong(client -> Arrays.stream(client.nanos)).toArray();
    return new Measured(nanos, failures(clients), took);
  }
}
