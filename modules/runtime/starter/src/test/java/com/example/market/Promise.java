package com.example.market;

/** What the manual promises. A failure names the promise, the part and the stage. */
enum Promise {
  /** Every call on a node that keeps running completes. */
  CALLS_COMPLETE,
  /** A call fails with one of Troupe's three exceptions, or with the application's own. */
  THREE_EXCEPTIONS,
  /** Without a fault, a valid call succeeds. */
  CALLS_SUCCEED,
  /** A call that was rejected or unavailable had no effect. */
  NO_EFFECT,
  CANCELLED_WORK_DOES_NOT_START,
  NOTHING_ACKNOWLEDGED_IS_LOST,
  /** Nothing is applied twice. A job may run again only after a fault. */
  APPLIED_ONCE,
  /** A step or compensation is called again only if it failed, or its node lost the outcome. */
  CALLED_ONCE,
  /** While a call is open, neither another attempt nor its compensation starts. */
  ONE_OPEN_CALL,
  /**
   * A compensation lacks its step's result only if the last attempt failed, or was a refused retry.
   */
  COMPENSATION_HAS_THE_RESULT,
  REPLICAS_AGREE,
  /** A read reflects every write that was acknowledged before it began. */
  READS_ARE_CURRENT,
  ONE_HOLDER,
  TOKENS_RISE,
  LIMIT_IS_KEPT,
  /** A delay, a priority, a deletion, a rebuild or a reset does what it says. */
  REQUESTS_TAKE_EFFECT,
  /** Every accepted job, saga and message ends, and views and watches catch up. */
  WORK_ENDS,
  /** Valid work does not fail because of a deploy, a short outage or another item. */
  GOOD_WORK_SUCCEEDS,
  /** Without a fault, work waits neither for a timer nor for another item. */
  GOOD_WORK_IS_PROMPT,
  IN_ORDER,
  TOTALS_ADD_UP,
  /** What fails or is degraded shows in the log, the metrics, the dead letters or the status. */
  PROBLEMS_ARE_VISIBLE,
  /** The manual's procedures, and the remedies that errors name, lead back to health. */
  PROCEDURES_WORK,
  HEALTHY_NODES_STAY_UP,
  BACKUPS_ARE_PRIVATE,
  /** Heap and disk depend on the live data, and not on the number of past requests. */
  NO_GROWTH_WITH_AGE
}
