package dev.troupe.transactions.saga;

/** The status of a saga. */
public enum SagaStatus {
  /** Its actions are being performed. */
  RUNNING,
  /** Its actions are being compensated. */
  COMPENSATING,
  /** It cannot continue in either direction until an operator resumes or abandons it. */
  PARKED,
  /** Finished: all steps have succeeded. */
  COMPLETED,
  /** Finished: every step that may have been performed is compensated. */
  COMPENSATED,
  /** Finished by an operator, without compensation. */
  ABANDONED;

  /** Returns whether this status is final. */
  public boolean ended() {
    return this == COMPLETED || this == COMPENSATED || this == ABANDONED;
  }
}
