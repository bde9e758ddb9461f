package dev.troupe.checkers.txn;

import java.util.Locale;

/** Consistency models, each stronger than those before it. */
public enum Level {
  /** No G0: writes of transactions do not interleave. Adya's PL-1. */
  READ_UNCOMMITTED,
  /** Also no G1: no aborted or intermediate reads, and no circular information flow. PL-2. */
  READ_COMMITTED,
  /** Also, each transaction reads one snapshot and loses no update. Adya's PL-SI, generalised. */
  SNAPSHOT_ISOLATION,
  /** Some serial order of the transactions explains all reads. PL-3, without predicates. */
  SERIALIZABLE,
  /** Serializable in an order that respects the order of each process. */
  STRONG_SESSION_SERIALIZABLE,
  /**
   * Serializable in an order that respects real time: a transaction precedes all that start after
   * it completes.
   */
  STRICT_SERIALIZABLE;

  /** Returns the name used in files, such as {@code serializable}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
