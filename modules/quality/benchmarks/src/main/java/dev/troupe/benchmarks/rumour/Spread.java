package dev.troupe.benchmarks.rumour;

/**
 * The dissemination of one change.
 *
 * @param millis the time until all members had it
 * @param messages the mean number of messages that a node sent in that time
 * @param bytes the mean number of bytes that a node sent in that time
 */
record Spread(long millis, double messages, double bytes) {

  static Spread of(Case run, long nanos, long messages, long bytes) {
    return new Spread(
        nanos / 1_000_000, (double) messages / run.nodes(), (double) bytes / run.nodes());
  }
}
