package dev.troupe.resilience.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.ResilienceSettings;
import dev.troupe.resilience.breaker.CircuitBreaker.State;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {

  private static final Config USUAL =
      ConfigFactory.parseString(
              """
              troupe.resilience.bank.circuit-breaker {
                sliding-window-size = 10, minimum-number-of-calls = 4
                slow-call-duration-threshold = 1s, slow-call-rate-threshold = 50
                wait-duration-in-open-state = 5s, exponential-backoff-multiplier = 2
                exponential-max-wait-duration-in-open-state = 15s
                permitted-number-of-calls-in-half-open-state = 2
                max-wait-duration-in-half-open-state = 30s
              }
              """)
          .withFallback(ConfigFactory.load());

  private long now;
  private final List<String> events = new ArrayList<>();
  private final CircuitBreaker breaker = breaker("");

  private CircuitBreaker breaker(String more) {
    Config config =
        ConfigFactory.parseString("troupe.resilience.bank.circuit-breaker {" + more + "}")
            .withFallback(USUAL);
    return new CircuitBreaker(
        "bank",
        ResilienceSettings.from(config, "bank").circuitBreaker(),
        () -> now,
        (what, details) -> events.add(what));
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  private static void fail(CircuitBreaker breaker) {
    assertThatThrownBy(
            () ->
                breaker.executeSupplier(
                    () -> {
                      throw new IllegalStateException("down");
                    }))
        .hasMessage("down");
  }

  private static void succeed(CircuitBreaker breaker) {
    assertThat(breaker.executeSupplier(() -> "paid")).isEqualTo("paid");
  }

  private void failTimes(int times) {
    for (int i = 0; i < times; i++) {
      fail(breaker);
    }
  }

  @Test
  void highFailureRateOpensTheCircuit() {
    succeed(breaker);
    succeed(breaker);
    fail(breaker);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
    fail(breaker);
    assertThat(breaker.state()).isEqualTo(State.OPEN);
    pass(Duration.ofSeconds(1));
    assertThatThrownBy(() -> succeed(breaker))
        .isInstanceOfSatisfying(
            CallNotPermittedException.class,
            refused -> assertThat(refused.retryAfter()).isEqualTo(Duration.ofSeconds(4)));
    assertThat(events).containsExactly("circuit-open");
  }

  /** All calls at once would overload a dependency that has just recovered. */
  @Test
  void halfOpenCircuitPermitsTrialCalls() {
    failTimes(4);
    pass(Duration.ofSeconds(5));
    long first = breaker.tryAcquirePermission();
    long second = breaker.tryAcquirePermission();
    assertThat(first).isPositive().isEqualTo(second);
    assertThat(breaker.tryAcquirePermission()).isZero();
    breaker.onSuccess(first, now);
    assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
    breaker.onSuccess(second, now);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
    assertThat(events).containsExactly("circuit-open", "circuit-half-open", "circuit-closed");
  }

  @Test
  void waitGrowsEachTimeItReopens() {
    failTimes(4);
    for (int wait : List.of(5, 10, 15, 15)) {
      pass(Duration.ofSeconds(wait).minusNanos(1));
      assertThat(breaker.tryAcquirePermission()).isZero();
      pass(Duration.ofNanos(1));
      fail(breaker);
      fail(breaker);
      assertThat(breaker.state()).isEqualTo(State.OPEN);
    }
    pass(Duration.ofSeconds(15));
    succeed(breaker);
    succeed(breaker);
    failTimes(4);
    pass(Duration.ofSeconds(5));
    succeed(breaker); // closing it resets the wait
  }

  /** The calls start while it is closed, and time out while it is half-open. */
  @Test
  void callsFromAnEarlierStateAreIgnored() {
    List<Long> old = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      old.add(breaker.tryAcquirePermission());
    }
    failTimes(4);
    pass(Duration.ofSeconds(5));
    long trial = breaker.tryAcquirePermission();
    old.forEach(permission -> breaker.onError(permission, 0));
    assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
    breaker.onSuccess(trial, now);
    succeed(breaker);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
  }

  /** The caller of a trial has crashed, or is still waiting. */
  @Test
  void hangingTrialCallReopensTheCircuit() {
    failTimes(4);
    pass(Duration.ofSeconds(5));
    assertThat(breaker.tryAcquirePermission()).isPositive();
    assertThat(breaker.tryAcquirePermission()).isPositive();
    pass(Duration.ofSeconds(30));
    assertThat(breaker.tryAcquirePermission()).isZero();
    assertThat(breaker.state()).isEqualTo(State.OPEN);
    pass(Duration.ofSeconds(10));
    succeed(breaker);
    succeed(breaker);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
  }

  /** There is one call per minute. */
  @Test
  void infrequentTrialCallsCloseTheCircuit() {
    failTimes(4);
    pass(Duration.ofMinutes(1));
    succeed(breaker);
    pass(Duration.ofMinutes(1));
    long last = breaker.tryAcquirePermission();
    assertThat(breaker.tryAcquirePermission()).isZero(); // while the last trial is in flight
    breaker.onSuccess(last, now);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
  }

  /** The bulkhead inside the breaker was full. */
  @Test
  void aCallThatWasNotMadeGivesItsPermissionBack() {
    failTimes(4);
    pass(Duration.ofSeconds(5));
    for (int i = 0; i < 5; i++) {
      long permission = breaker.tryAcquirePermission();
      assertThat(permission).isPositive();
      breaker.releasePermission(permission);
    }
    succeed(breaker);
    succeed(breaker);
    assertThat(breaker.state()).isEqualTo(State.CLOSED);
  }

  @Test
  void slowCallsOpenTheCircuit() {
    for (int i = 0; i < 4; i++) {
      long permission = breaker.tryAcquirePermission();
      long begun = now;
      pass(Duration.ofMillis(i < 2 ? 1_001 : 1_000));
      breaker.onSuccess(permission, begun);
    }
    assertThat(breaker.state()).isEqualTo(State.OPEN);
  }

  /** After many successes that the fast path skips, failures count as usual. */
  @Test
  void fastPathSkipsNoRelevantSuccess() {
    for (int i = 0; i < 1000; i++) {
      succeed(breaker);
    }
    for (int i = 0; i < 4; i++) {
      fail(breaker);
      assertThat(breaker.failureRate()).isEqualTo(10.0 * (i + 1));
    }
    succeed(breaker);
    assertThat(breaker.failureRate()).isEqualTo(40);
    fail(breaker);
    assertThat(breaker.state()).isEqualTo(State.OPEN);
  }

  @Test
  void slownessIsNoticedAfterManySuccesses() {
    for (int i = 0; i < 1000; i++) {
      succeed(breaker);
    }
    for (int i = 0; i < 5; i++) {
      long begun = now;
      pass(Duration.ofSeconds(2));
      breaker.onSuccess(breaker.tryAcquirePermission(), begun);
    }
    assertThat(breaker.state()).isEqualTo(State.OPEN);
  }

  @Test
  void stateCanBeSetManually() {
    breaker.transitionTo(State.FORCED_OPEN);
    pass(Duration.ofDays(1));
    assertThat(breaker.tryAcquirePermission()).isZero();
    breaker.transitionTo(State.DISABLED);
    failTimes(100);
    assertThat(breaker.state()).isEqualTo(State.DISABLED);
    breaker.transitionTo(State.CLOSED);
    failTimes(4);
    assertThat(breaker.state()).isEqualTo(State.OPEN);
  }

  /** Compares the windows with a direct count. */
  @Test
  void windowsCountTheLatest() {
    record Call(long at, boolean failed, boolean slow) {}
    var random = new SplittableRandom(7);
    for (int round = 0; round < 200; round++) {
      boolean timed = random.nextBoolean();
      int size = random.nextInt(1, 12);
      var window = new SlidingWindow(timed, size);
      Deque<Call> all = new ArrayDeque<>();
      long at = 0;
      for (int i = 0; i < 100; i++) {
        at += random.nextBoolean() ? 0 : random.nextLong(3_000_000_000L);
        var call = new Call(at, random.nextInt(3) == 0, random.nextInt(4) == 0);
        window.record(call.at(), call.failed(), call.slow());
        all.add(call);
        long second = at / 1_000_000_000;
        while (timed ? all.getFirst().at() / 1_000_000_000 <= second - size : all.size() > size) {
          all.removeFirst();
        }
        assertThat(window.calls()).isEqualTo(all.size());
        assertThat(window.failureRate())
            .isEqualTo(100.0 * all.stream().filter(Call::failed).count() / all.size());
        assertThat(window.slowCallRate())
            .isEqualTo(100.0 * all.stream().filter(Call::slow).count() / all.size());
      }
    }
  }

  @Test
  void settingsThatCannotWorkAreNamed() {
    assertThatThrownBy(() -> breaker("failure-rate-threshold = 0"))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.resilience.bank.circuit-breaker.failure-rate-threshold = 0");
    assertThatThrownBy(() -> breaker("sliding-window-type = counts"))
        .hasMessageContaining("use count-based or time-based");
    assertThatThrownBy(() -> breaker("failure-rate = 10"))
        .hasMessageContaining("failure-rate-threshold");
  }

  @Test
  void undeclaredCheckedExceptionsOpenTheCircuit() {
    var failed = new scala.util.Failure<String>(new IOException("down"));
    for (int i = 0; i < 4; i++) {
      assertThatThrownBy(() -> breaker.executeSupplier(failed::get)).hasMessage("down");
    }

    assertThat(breaker.state()).isEqualTo(State.OPEN);
  }
}
