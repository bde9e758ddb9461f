package dev.troupe.resilience.breaker;

import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.node.MonotonicClock;
import dev.troupe.core.trace.Trace;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.CallNotPermittedException.By;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.breaker.BreakerState.Phase;
import dev.troupe.resilience.breaker.BreakerState.Transition;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stops calling a dependency that mostly fails or is slow, and probes it with a few calls after a
 * delay. Thread-safe. While the circuit is closed, acquiring a permission allocates nothing.
 */
public final class CircuitBreaker implements Guard {

  /**
   * {@code CLOSED} permits all calls and {@code OPEN} none. {@code HALF_OPEN} permits a few trial
   * calls, which decide the next state. The last two are only set by {@link #transitionTo}.
   */
  public enum State {
    CLOSED,
    OPEN,
    HALF_OPEN,
    FORCED_OPEN,
    DISABLED
  }

  /** Returned by {@link #tryAcquirePermission} if the call must not be made. */
  public static final long NOT_PERMITTED = 0;

  private final String name;
  private final MonotonicClock clock;
  private final Trace trace;
  private final Duration minCallTimeout;
  private final BreakerState state;
  private final Queue<Transition> transitions = new ConcurrentLinkedQueue<>();
  private final Consumer<Transition> enqueue = transitions::add;
  // Copies of the state, so that most calls need no lock.
  private volatile long sharedPermission;
  private volatile long ignoredUpTo = -1;

  /**
   * Creates a closed circuit breaker.
   *
   * @param name of the dependency
   * @param trace receives each transition
   */
  public CircuitBreaker(String name, BreakerSettings settings, MonotonicClock clock, Trace trace) {
    this.name = name;
    this.clock = clock;
    this.trace = trace;
    this.minCallTimeout = settings.leastPatience();
    this.state = new BreakerState(settings);
    this.sharedPermission = state.sharedPermission();
  }

  /**
   * Asks for permission to make a call. Report its outcome with {@link #onSuccess} or {@link
   * #onError}, or return the permission with {@link #releasePermission}.
   *
   * @return the permission, or {@link #NOT_PERMITTED}
   */
  public long tryAcquirePermission() {
    long permission = sharedPermission;
    return permission == NOT_PERMITTED ? acquire() : permission;
  }

  private long acquire() {
    long permission;
    synchronized (state) {
      long now = clock.nanos();
      state.applyTimeouts(now).ifPresent(enqueue);
      permission = state.acquire(now);
    }
    emitTransitions();
    return permission;
  }

  private void publish() {
    sharedPermission = state.sharedPermission();
    ignoredUpTo = state.ignoredUpTo();
  }

  /** Returns a permission whose call was not made. */
  public void releasePermission(long permission) {
    synchronized (state) {
      state.release(permission);
    }
  }

  /**
   * Records the outcome of a call.
   *
   * @param begun when the call started, by this breaker's clock
   */
  public void onSuccess(long permission, long begun) {
    record(permission, begun, false);
  }

  /**
   * Records the outcome of a call.
   *
   * @param begun when the call started, by this breaker's clock
   */
  public void onError(long permission, long begun) {
    record(permission, begun, true);
  }

  private void record(long permission, long begun, boolean hasFailed) {
    long now = clock.nanos();
    if (!hasFailed && now - begun <= ignoredUpTo) {
      return;
    }
    synchronized (state) {
      state.record(permission, now, now - begun, hasFailed).ifPresent(enqueue);
      publish();
    }
    emitTransitions();
  }

  @Override
  public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
    long permission = tryAcquirePermission();
    if (permission == NOT_PERMITTED) {
      return CompletableFuture.failedFuture(refusal());
    }
    long begun = clock.nanos();
    boolean isHurried = deadline.left().compareTo(minCallTimeout) < 0;
    // The caller gets a copy: cancelling the stage that records the outcome would skip that.
    return call.tried(deadline)
        .whenComplete(
            (answer, failure) -> {
              if (failure == null) {
                onSuccess(permission, begun);
              } else if (isInconclusive(Guard.cause(failure), isHurried)) {
                releasePermission(permission);
              } else {
                onFailure(permission, begun, failure);
              }
            })
        .thenApply(Function.identity());
  }

  /** A dependency that rejects a request is healthy. */
  private void onFailure(long permission, long begun, Throwable failure) {
    record(permission, begun, !FailureKind.of(failure).isRejection());
  }

  /** The call was not made, or had too little time to succeed. */
  private static boolean isInconclusive(Throwable failure, boolean isHurried) {
    return failure instanceof CallNotPermittedException
        || isHurried && failure instanceof TimeoutException;
  }

  /**
   * Makes a blocking call through the breaker.
   *
   * @throws CallNotPermittedException if the circuit is open
   */
  public <T> T executeSupplier(Supplier<T> call) {
    long permission = tryAcquirePermission();
    if (permission == NOT_PERMITTED) {
      throw refusal();
    }
    long begun = clock.nanos();
    T answer;
    try {
      answer = call.get();
    } catch (CallNotPermittedException e) {
      releasePermission(permission);
      throw e;
    } catch (Throwable e) { // also the undeclared checked exceptions of Scala and Kotlin
      onFailure(permission, begun, e);
      throw e;
    }
    onSuccess(permission, begun);
    return answer;
  }

  private CallNotPermittedException refusal() {
    Duration wait;
    synchronized (state) {
      wait = state.openFor(clock.nanos());
    }
    return new CallNotPermittedException(
        By.CIRCUIT_BREAKER, wait, "Call to %s rejected: its circuit is open".formatted(name));
  }

  public State state() {
    synchronized (state) {
      return State.valueOf(state.state().name());
    }
  }

  /** Returns the rate among the calls in the sliding window, in percent. */
  public double failureRate() {
    synchronized (state) {
      return state.calls().failureRate();
    }
  }

  /** Returns the rate among the calls in the sliding window, in percent. */
  public double slowCallRate() {
    synchronized (state) {
      return state.calls().slowCallRate();
    }
  }

  /**
   * Sets the state manually. This is the only way out of {@code FORCED_OPEN} and {@code DISABLED}.
   */
  public void transitionTo(State other) {
    synchronized (state) {
      state.force(Phase.valueOf(other.name()), clock.nanos()).ifPresent(enqueue);
      publish();
    }
    emitTransitions();
  }

  /** Emits in order, since a gauge shows the last event, but without the lock on the state. */
  private void emitTransitions() {
    if (!transitions.isEmpty()) {
      synchronized (transitions) {
        while (!transitions.isEmpty()) {
          emit(transitions.remove());
        }
      }
    }
  }

  private void emit(Transition change) {
    trace.emit(
        "circuit-" + change.to().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        "dependency",
        name,
        "failure-rate",
        (int) change.failureRate(),
        "slow-call-rate",
        (int) change.slowCallRate(),
        "wait-ms",
        change.atLeast().toMillis(),
        "refused",
        change.refused());
  }
}
