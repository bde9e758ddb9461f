package dev.troupe.resilience.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.CallNotPermittedException.By;
import dev.troupe.resilience.ResilienceSettings;
import dev.troupe.resilience.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetryTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private static final class FailedForGood extends RuntimeException implements FinalFailure {}

  private final SimulatedHost host =
      new SimulatedHost(
          "troupe.resilience.bank.retry { max-attempts = 4, budget.max-retries = 5 }");
  private final Retry retry = host.there(this::retry);
  private final AtomicInteger made = new AtomicInteger();

  private Retry retry(ActorSystem<?> system) {
    var settings = ResilienceSettings.from(system.settings().config(), "bank").retry();
    return new Retry("bank", settings, system, host.context());
  }

  @AfterEach
  void end() {
    host.close();
  }

  private CompletionStage<String> call(Duration time, int failures, RuntimeException failure) {
    var calls = new AtomicInteger();
    return host.there(
        system ->
            retry.call(
                host.deadline(time),
                left -> {
                  made.incrementAndGet();
                  if (calls.incrementAndGet() <= failures) {
                    throw failure;
                  }
                  return CompletableFuture.completedFuture("paid");
                }));
  }

  private static CompletableFuture<String> future(CompletionStage<String> stage) {
    return stage.toCompletableFuture();
  }

  @Test
  void failedCallIsRetriedAfterADelay() {
    var answer = future(call(LONG, 3, new IllegalStateException("down")));
    assertThat(made).hasValue(1);
    host.pass(Duration.ofSeconds(1));
    assertThat(answer).isCompletedWithValue("paid");
    assertThat(made).hasValue(4);
    var other = future(call(LONG, 9, new IllegalStateException("down")));
    host.pass(LONG);
    assertThatThrownBy(() -> other.getNow("waits")).hasMessageContaining("down");
  }

  /** A {@code CompletionStage<Void>} completes with null. */
  @Test
  void anAnswerMayBeNull() {
    var calls = new AtomicInteger();
    var done =
        host.there(
            system ->
                retry
                    .<Void>call(
                        host.deadline(LONG),
                        left ->
                            calls.incrementAndGet() == 1
                                ? CompletableFuture.failedFuture(new IllegalStateException("down"))
                                : CompletableFuture.completedFuture(null))
                    .toCompletableFuture());
    host.pass(Duration.ofSeconds(1));
    assertThat(done).isCompletedWithValue(null);
  }

  @Test
  void retryThatWouldMissTheDeadlineIsSkipped() {
    var answer = future(call(Duration.ofMillis(40), 1, new IllegalStateException("down")));
    assertThat(answer).isCompletedExceptionally();
    assertThat(made).hasValue(1);
    assertThat(host.traced("retry-given-up")).isEqualTo(1);
  }

  @Test
  void finalFailureIsNotRetried() {
    call(LONG, 1, new FailedForGood());
    call(LONG, 1, new CallNotPermittedException(By.BULKHEAD, Duration.ZERO, "full"));
    host.pass(LONG);
    assertThat(made).hasValue(2);
  }

  /** When everything fails, a thousand calls must not become four thousand. */
  @Test
  void allCallersShareOneBudget() {
    for (int i = 0; i < 1000; i++) {
      call(LONG, 9, new IllegalStateException("down"));
    }
    host.pass(LONG);
    assertThat(made.get()).isBetween(1050, 1106);
  }

  /** Calls that failed together are not retried together. */
  @Test
  void delaysGrowWithJitter() {
    var backoff = new Backoff(Duration.ofMillis(100), 2, Duration.ofSeconds(1), 0.5);
    var random = new SplittableRandom(3);
    for (int attempt = 1; attempt < 8; attempt++) {
      long whole = Math.min(1000, 100L << (attempt - 1));
      List<Long> drawn = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        drawn.add(backoff.delay(attempt, random.nextDouble()).toMillis());
      }
      assertThat(drawn).allMatch(delay -> delay >= whole / 2 && delay <= whole);
      assertThat(drawn.stream().distinct().count()).isGreaterThan(25);
    }
  }
}
