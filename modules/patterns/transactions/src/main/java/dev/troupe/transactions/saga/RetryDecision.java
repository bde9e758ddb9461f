package dev.troupe.transactions.saga;

import dev.troupe.transactions.saga.Saga.Event;
import java.time.Duration;
import java.util.List;

/** What to do after an attempt has timed out. */
sealed interface RetryDecision {

  /** Retry after this delay. */
  record RetryAfterDelay(Duration delay) implements RetryDecision {}

  /** That was the last attempt: persist these events. */
  record Exhausted(List<Event> events) implements RetryDecision {}

  /** Nothing: the reply has arrived, or a later attempt is in flight. */
  record Obsolete() implements RetryDecision {}
}
