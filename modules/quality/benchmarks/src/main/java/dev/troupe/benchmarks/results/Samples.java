package dev.troupe.benchmarks.results;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Repeated measurements of one figure.
 *
 * @param values at least one, in the order of the rounds
 */
public record Samples(List<Double> values) {

  public Samples {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("nothing was measured");
    }
    values = List.copyOf(values);
  }

  /** Takes one figure from each round. */
  public static <R> Samples of(List<R> rounds, ToDoubleFunction<R> figure) {
    return new Samples(rounds.stream().map(figure::applyAsDouble).toList());
  }

  /** Runs a measurement several times, and returns the results in order. */
  public static <R> List<R> repeat(int rounds, Callable<R> round) throws Exception {
    var results = new ArrayList<R>();
    while (results.size() < rounds) {
      results.add(round.call());
    }
    return results;
  }

  /**
   * Returns the lowest value that more than this share of all values does not exceed, or the
   * maximum for 1.
   */
  public double quantile(double share) {
    int rank = Math.min(values.size() - 1, (int) (share * values.size()));
    return values.stream().sorted().toList().get(rank);
  }

  /** Returns the ratio in each round, which cancels changes of the machine between rounds. */
  public Samples dividedBy(Samples other) {
    if (other.values.size() != values.size()) {
      throw new IllegalArgumentException(
          "cannot compare %d rounds with %d".formatted(values.size(), other.values.size()));
    }
    return new Samples(
        IntStream.range(0, values.size())
            .mapToObj(round -> values.get(round) / other.values.get(round))
            .toList());
  }

  /** Returns the middle value, or the mean of the two in the middle. */
  public double median() {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /**
   * Formats the median, with the minimum and maximum in parentheses unless they read the same.
   *
   * @param pattern the format of one number
   */
  public String format(String pattern) {
    String median = Results.format(pattern, median());
    String min = Results.format(pattern, Collections.min(values));
    String max = Results.format(pattern, Collections.max(values));
    return min.equals(max) ? median : "%s (%s–%s)".formatted(median, min, max);
  }
}
