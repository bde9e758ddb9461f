package dev.troupe.benchmarks.detection;

/**
 * The results of one detector.
 *
 * @param nodeHours the total time for which nodes watched
 * @param wrongSuspicions suspicions of available peers
 * @param wrongFailures failures of available peers
 * @param deaths the crashes to detect, counted once per watcher
 * @param suspected the time until a crashed peer was permanently suspected
 * @param failed the time until it was permanently marked as failed
 */
record Outcome(
    double nodeHours,
    int wrongSuspicions,
    int wrongFailures,
    int deaths,
    Times suspected,
    Times failed) {

  /**
   * Detection times in seconds; infinite if the quantile falls among the missed crashes.
   *
   * @param p99 the 99th percentile
   */
  record Times(double median, double p99) {}

  double wrongFailuresPerHour() {
    return wrongFailures / nodeHours;
  }

  /**
   * Returns the 95 % upper bound of the rate per node-hour when no event was observed (the rule of
   * three: e to the minus three is 0.05).
   */
  double ruleOfThree() {
    return 3 / nodeHours;
  }
}
