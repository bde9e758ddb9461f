package dev.troupe.benchmarks.log;

import dev.troupe.benchmarks.load.Measured;

/**
 * One round of one contestant at one concurrency level.
 *
 * @param outstanding the commands in flight
 * @param perSecond commits per second
 * @param p50 the median latency in milliseconds
 * @param p99 the 99th percentile of the latency
 * @param fsyncs fsyncs per commit, over all three members
 * @param cpuMicros CPU time of the whole JVM per commit
 * @param switches context switches per commit
 * @param failed the number of commands that failed
 */
record Round(
    int outstanding,
    double perSecond,
    double p50,
    double p99,
    double fsyncs,
    double cpuMicros,
    double switches,
    long failed) {

  static Round of(int outstanding, Measured measured, long fsyncs, ResourceUsage usage) {
    return new Round(
        outstanding,
        measured.perSecond(),
        measured.millis(0.5),
        measured.millis(0.99),
        (double) fsyncs / measured.count(),
        usage.cpuNanos() / 1e3 / measured.count(),
        (double) usage.switches() / measured.count(),
        measured.failed());
  }
}
