package dev.troupe.benchmarks.churn;

import java.time.Duration;
import java.util.Optional;

/**
 * The results of one rolling restart.
 *
 * @param max the highest kbit/s of any node in any ten seconds
 * @param median the median over nodes of each node's worst ten seconds
 * @param mean kbit/s over all nodes and the whole run
 * @param messages the mean messages per second per node
 * @param withheld the fraction of messages dropped by the budget
 * @param agreed the time from the start of the last batch until convergence; empty on timeout
 * @param agreedBatches the number of batches that converged before the next one stopped
 * @param falselyFailed the number of live members that some node marked as failed
 * @param refuted how often a suspected member refuted
 * @param cameBack how often a departed incarnation was resurrected
 * @param handovers how often most nodes switched to another leader
 * @param oneLeader whether all nodes named the same leader ten seconds after convergence
 */
record ChurnResult(
    double max,
    double median,
    double mean,
    double messages,
    double withheld,
    Optional<Duration> agreed,
    int agreedBatches,
    int falselyFailed,
    long refuted,
    int cameBack,
    int handovers,
    boolean oneLeader) {

  static double seconds(Duration time) {
    return time.toMillis() / 1e3;
  }
}
