package dev.troupe.resilience.retry;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits retries to a fraction of all calls, so that they add little load when everything fails.
 * Each call deposits a part of a retry, up to a capacity. Thread-safe.
 */
public final class RetryBudget {

  private static final long ONE = 1_000_000;

  private final long part;
  private final long max;
  private final AtomicLong saved;

  /**
   * Creates a full budget.
   *
   * @param ratio the retries that each call deposits; at least 0
   * @param max the capacity, in retries
   */
  public RetryBudget(double ratio, int max) {
    this.part = (long) (ratio * ONE);
    this.max = max * ONE;
    this.saved = new AtomicLong(this.max);
  }

  /** Records a call that is not a retry. */
  public void called() {
    saved.updateAndGet(before -> Math.min(max, before + part));
  }

  /**
   * Takes one retry from the budget.
   *
   * @return false if none is left
   */
  public boolean withdraw() {
    return saved.getAndUpdate(before -> before >= ONE ? before - ONE : before) >= ONE;
  }
}
