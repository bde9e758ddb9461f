package dev.troupe.benchmarks.detection;

/**
 * When one detector beats another: it has fewer false failures or is faster, and is worse in none.
 */
enum Ranking {
  BY_BOTH("by errors, median and p99"),
  BY_MEDIAN("by errors and median"),
  BY_P99("by errors and p99");

  private final String title;

  Ranking(String title) {
    this.title = title;
  }

  boolean dominates(Outcome one, Outcome other) {
    return noWorse(one, other) && !noWorse(other, one);
  }

  boolean noWorse(Outcome one, Outcome other) {
    boolean median = one.failed().median() <= other.failed().median();
    boolean p99 = one.failed().p99() <= other.failed().p99();
    return one.wrongFailures() <= other.wrongFailures()
        && (median || this == BY_P99)
        && (p99 || this == BY_MEDIAN);
  }

  @Override
  public String toString() {
    return title;
  }
}
