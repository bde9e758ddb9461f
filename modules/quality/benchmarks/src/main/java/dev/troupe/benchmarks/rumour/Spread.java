package dev.troupe.benchmarks.rumour;

/**
 * The dissemination of one change.
 *
 * @param rounds the rounds until all members had it, rounded up
 * @param messages the mean number of messages that a node sent in that time
 * @param bytes the mean number of bytes that a node sent in that time
 */
record Spread(int rounds, double messages, double bytes) {

  static Spread of(Case run, long nanos, long messages, long bytes) {
    int rounds = (int) Math.ceil((double) nanos / Case.PERIOD.toNanos());
    return new Spread(rounds, (double) messages / run.nodes(), (double) bytes / run.nodes());
  }
}
