package dev.troupe.resilience.breaker;

import static dev.troupe.races.Races.expect;
import static dev.troupe.races.Races.explore;
import static dev.troupe.races.Races.inParallel;

import dev.troupe.core.trace.Trace;
import dev.troupe.races.Races.Action;
import dev.troupe.resilience.breaker.CircuitBreaker.State;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CircuitBreakerRaceTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Opens after two failures, and permits one trial call. */
  private static final BreakerSettings SETTINGS =
      new BreakerSettings(100, 100, SECOND, false, 2, 2, 1, SECOND, 1, SECOND, SECOND, SECOND);

  @Test
  void concurrentFailuresOpenTheCircuitOnce() {
    explore(
        () -> {
          var events = new AtomicInteger();
          var breaker =
              new CircuitBreaker(
                  "bank", SETTINGS, () -> 0, (event, details) -> events.incrementAndGet());
          Action fail = () -> breaker.onError(breaker.tryAcquirePermission(), 0);
          return inParallel(fail, fail)
              .then(
                  () -> {
                    expect(
                        "permission", breaker.tryAcquirePermission(), CircuitBreaker.NOT_PERMITTED);
                    expect("transitions", events.get(), 1);
                  });
        });
  }

  @Test
  void halfOpenCircuitPermitsOneTrialCall() {
    explore(
        () -> {
          var breaker = new CircuitBreaker("bank", SETTINGS, () -> 0, Trace.none());
          breaker.transitionTo(State.HALF_OPEN);
          var permitted = new AtomicInteger();
          Action call = () -> permitted.addAndGet(Long.signum(breaker.tryAcquirePermission()));
          return inParallel(call, call).then(() -> expect("permitted calls", permitted.get(), 1));
        });
  }

  @Test
  void lastEventReportsTheCurrentState() {
    explore(
        () -> {
          var last = new AtomicReference<String>();
          var breaker =
              new CircuitBreaker("bank", SETTINGS, () -> 0, (event, details) -> last.set(event));
          breaker.transitionTo(State.HALF_OPEN);
          long trial = breaker.tryAcquirePermission();
          return inParallel(
                  () -> breaker.onError(trial, 0), () -> breaker.transitionTo(State.CLOSED))
              .then(
                  () -> {
                    expect("state", breaker.state(), State.CLOSED);
                    expect("last event", last.get(), "circuit-closed");
                  });
        });
  }
}
