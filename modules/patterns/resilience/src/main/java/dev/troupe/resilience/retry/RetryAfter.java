package dev.troupe.resilience.retry;

import java.time.Duration;

/** Implemented by an exception that says how long to wait before a retry, like HTTP's header. */
public interface RetryAfter {

  /** Returns the minimum delay. It replaces the backoff if it is longer. */
  Duration retryAfter();
}
