package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;

/**
 * A timer of a {@link SagaMachine}.
 *
 * @param subject the id of a saga for a deadline or a permit, and otherwise the key of a request
 * @param number tells it from the earlier timers of its kind and subject
 */
record Timer(Kind kind, RequestKey subject, long number) {
  enum Kind {
    /** A message has had no reply. */
    REPLY,
    /** The same attempt is to be sent again. */
    RESEND,
    /** The next attempt is due. */
    BACKOFF,
    /** A sleep, or a wait for a signal, is over. */
    WAIT,
    DEADLINE,
    /** A recovered saga has held its {@link Recovery} permit for as long as it may. */
    PERMIT;

    /** A due time follows the calendar. The others are timeouts. */
    boolean isDueTime() {
      return this == BACKOFF || this == WAIT || this == DEADLINE;
    }
  }
}
