package com.example.contract;

/** The kinds of work that call the application's code. */
enum Kind {
  STEP,
  COMPENSATION,
  SERVICE,
  PARTICIPANT,
  JOB,
  SEND,
  MAP,
  VIEW_EVENT,
  VIEW_QUERY,
  LOCK;

  /** Returns whether Troupe stores and retries the item. Otherwise its caller gets the failure. */
  boolean isDurable() {
    return this != VIEW_QUERY && this != LOCK;
  }

  /** Returns whether the function has no effect of its own, so that a restart may repeat it. */
  boolean isPure() {
    return this == PARTICIPANT || this == MAP || this == VIEW_EVENT || this == VIEW_QUERY;
  }
}
