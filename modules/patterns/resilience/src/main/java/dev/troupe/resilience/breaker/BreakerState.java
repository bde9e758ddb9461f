package dev.troupe.resilience.breaker;

import java.time.Duration;
import java.util.Optional;

/**
 * The state machine of a circuit breaker. A permission is the serial number of the state in which
 * it was granted, so the outcome of a call from an earlier state is ignored.
 */
final class BreakerState {

  /** The states under the names of the public enum, on which this class must not depend. */
  enum Phase {
    CLOSED,
    OPEN,
    HALF_OPEN,
    FORCED_OPEN,
    DISABLED
  }

  /**
   * A change of state.
   *
   * @param failureRate in percent
   * @param slowCallRate in percent
   * @param atLeast the minimum duration of the new state
   * @param refused the calls rejected in the previous state
   */
  record Transition(
      Phase from,
      Phase to,
      double failureRate,
      double slowCallRate,
      Duration atLeast,
      long refused) {}

  private final BreakerSettings settings;
  private Phase state = Phase.CLOSED;
  private SlidingWindow window;
  private long number = 1;
  private long until;
  private int opened;
  private int permits;
  private long refused;

  BreakerState(BreakerSettings settings) {
    this.settings = settings;
    this.window = window();
  }

  private SlidingWindow window() {
    return new SlidingWindow(settings.timed(), settings.slidingWindowSize());
  }

  Phase state() {
    return state;
  }

  SlidingWindow calls() {
    return window;
  }

  /** Returns the permission that every call has, or 0 if each must acquire one. */
  long sharedPermission() {
    return state == Phase.CLOSED || state == Phase.DISABLED ? number : 0;
  }

  /** Returns the duration in nanoseconds up to which a successful call changes nothing, or -1. */
  long ignoredUpTo() {
    return state == Phase.CLOSED && window.isFullOfSuccess()
        ? settings.slowCallDurationThreshold().toNanos()
        : -1;
  }

  /** Returns how long the circuit stays open. */
  Duration openFor(long now) {
    return state == Phase.OPEN ? Duration.ofNanos(Math.max(0, until - now)) : Duration.ZERO;
  }

  /**
   * Applies timeouts: an open circuit becomes half-open, and opens again if its trial calls hang.
   */
  Optional<Transition> applyTimeouts(long now) {
    boolean due = now >= until; // When half-open, this counts from the last permit.
    if (state == Phase.OPEN && due) {
      return Optional.of(halfOpen());
    }
    boolean hasLimit = !settings.maxWaitDurationInHalfOpenState().isZero();
    return state == Phase.HALF_OPEN && due && permits == 0 && hasLimit
        ? Optional.of(open(now))
        : Optional.empty();
  }

  /** Returns a permission, or 0. */
  long acquire(long now) {
    if (state == Phase.HALF_OPEN && permits > 0) {
      permits--;
      until = now + settings.maxWaitDurationInHalfOpenState().toNanos();
      return number;
    }
    if (sharedPermission() == 0) {
      refused++;
    }
    return sharedPermission();
  }

  /** Returns a permission whose call was not made. */
  void release(long permission) {
    if (permission == number && state == Phase.HALF_OPEN) {
      permits++;
    }
  }

  Optional<Transition> record(long permission, long now, long took, boolean hasFailed) {
    if (permission != number || state == Phase.DISABLED) {
      return Optional.empty();
    }
    window.record(now, hasFailed, took > settings.slowCallDurationThreshold().toNanos());
    boolean trial = state == Phase.HALF_OPEN;
    int enough = trial ? settings.permittedNumberOfCallsInHalfOpenState() : settings.enough();
    if (window.calls() < enough) {
      return Optional.empty();
    }
    if (window.failureRate() >= settings.failureRateThreshold()
        || window.slowCallRate() >= settings.slowCallRateThreshold()) {
      return Optional.of(open(now));
    }
    return trial ? Optional.of(to(Phase.CLOSED, 0, window())) : Optional.empty();
  }

  /** Changes the state regardless of the recorded calls. */
  Optional<Transition> force(Phase other, long now) {
    return other == state
        ? Optional.empty()
        : Optional.of(
            switch (other) {
              case OPEN -> open(now);
              case HALF_OPEN -> halfOpen();
              case CLOSED, DISABLED, FORCED_OPEN -> to(other, 0, window());
            });
  }

  private Transition open(long now) {
    opened++;
    Duration wait = settings.wait(opened);
    until = now + wait.toNanos();
    return to(Phase.OPEN, wait.toNanos(), window());
  }

  private Transition halfOpen() {
    permits = settings.permittedNumberOfCallsInHalfOpenState();
    return to(Phase.HALF_OPEN, 0, new SlidingWindow(false, permits));
  }

  private Transition to(Phase next, long wait, SlidingWindow fresh) {
    var change =
        new Transition(
            state,
            next,
            window.failureRate(),
            window.slowCallRate(),
            Duration.ofNanos(wait),
            refused);
    state = next;
    window = fresh;
    number++;
    refused = 0;
    if (next == Phase.CLOSED) {
      opened = 0;
    }
    return change;
  }
}
