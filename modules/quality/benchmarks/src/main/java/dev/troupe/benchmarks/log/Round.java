package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.load.Measured;
import java.util.Locale;
import java.util.Optional;

/**
 * One round of one contestant at one concurrency level.
 *
 * @param outstanding the commands in flight
 * @param perSecond commits per second
 * @param p50 the median latency in milliseconds
 * @param p99 the 99th percentile of the latency
 * @param forces fsyncs per commit, over all three members
 * @param cpuMicros CPU time of the whole JVM per commit
 * @param switches context switches per commit
 * @param failed the number of commands that failed
 */
record Round(
    int outstanding,
    double perSecond,
    double p50,
    double p99,
    double forces,
    double cpuMicros,
    double switches,
    long failed) {

  private static final String MARK = "ROUND ";

  static Round of(int outstanding, Measured measured, long forces, ResourceUsage usage) {
    return new Round(
        outstanding,
        measured.perSecond(),
        measured.millis(0.5),
        measured.millis(0.99),
        (double) forces / measured.count(),
        usage.cpuNanos() / 1e3 / measured.count(),
        (double) usage.switches() / measured.count(),
        measured.failed());
  }

  /** Encodes this round as a line for the parent JVM. */
  String told() {
    return String.format(
        Locale.ROOT,
        "%s%d %s %s %s %s %s %s %d",
        MARK,
        outstanding,
        perSecond,
        p50,
        p99,
        forces,
        cpuMicros,
        switches,
        failed);
  }

  /** Parses a line; empty if it is not a round. */
  static Optional<Round> parse(String line) {
    if (!line.startsWith(MARK)) {
      return Optional.empty();
    }
    String[] words = line.substring(MARK.length()).split(" ");
    return Optional.of(
        new Round(
            Integer.parseInt(words[0]),
            Double.parseDouble(words[1]),
            Double.parseDouble(words[2]),
            Double.parseDouble(words[3]),
            Double.parseDouble(words[4]),
            Double.parseDouble(words[5]),
            Double.parseDouble(words[6]),
            Long.parseLong(words[7])));
  }
}
