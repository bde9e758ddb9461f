package dev.troupe.resilience;

import java.time.Duration;

/** A guard rejected the call without making it. An immediate retry is pointless. */
public final class CallNotPermittedException extends RuntimeException {

  /** The guard that rejected the call. */
  public enum By {
    CIRCUIT_BREAKER,
    BULKHEAD,
    DEADLINE,
    WAITING_LIST
  }

  private final By by;
  private final Duration retryAfter;

  /**
   * Creates the exception, without a stack trace.
   *
   * @param retryAfter the earliest time from now at which a retry may succeed
   */
  public CallNotPermittedException(By by, Duration retryAfter, String message) {
    super(message, null, false, false); // Under overload these are frequent, so they must be cheap.
    this.by = by;
    this.retryAfter = retryAfter;
  }

  public By by() {
    return by;
  }

  public Duration retryAfter() {
    return retryAfter;
  }
}
