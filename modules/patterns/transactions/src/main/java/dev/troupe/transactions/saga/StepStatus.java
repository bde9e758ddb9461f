package dev.troupe.transactions.saga;

/** The status of a step. */
public enum StepStatus {
  /** Not requested yet. */
  PENDING,
  /** Requested, without a reply yet. */
  DOING,
  DONE,
  /** Refused: it had no effect. */
  REFUSED,
  /** It may or may not have been performed. */
  UNKNOWN,
  /** The compensation was requested, and has no reply yet. */
  COMPENSATING,
  /** The compensation was refused, or its outcome is unknown. */
  COMPENSATION_FAILED,
  COMPENSATED;

  /** Returns whether a reply is awaited. */
  boolean inFlight() {
    return this == DOING || this == COMPENSATING;
  }
}
