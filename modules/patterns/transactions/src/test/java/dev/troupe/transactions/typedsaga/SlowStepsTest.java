package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.saga.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that outlast their timeouts, their sagas' deadlines, and cancellations. */
class SlowStepsTest extends OneNodeOfSagas {
  private static final RetryPolicy ONCE = RetryPolicy.DEFAULT.withMaxAttempts(1);

  private FlowStep<Integer, String> charge(Duration latency) {
    return flow.step("charge", String.class, it -> slowly(latency, "payment " + it.data()))
        .compensatedBy((it, paid) -> calls.add("refund " + paid.orElse("unknown")));
  }

  private void cancel(int number) {
    assertThat(call(sim, it -> sagas.cancel("" + number, "test"))).isEqualTo(true);
  }

  @Test
  void cancellationAwaitsACallBeyondItsTimeout() {
    charge(ofMinutes(5));
    start(1);
    cancel(0);
    assertThat(after(ofMinutes(3), 0).note()).contains("still running");
    assertThat(after(ofMinutes(3), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("payment 0", "refund payment 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deadlineAwaitsTheResultOfTheCallEvenAfterACrash(boolean crashes) {
    flow.deadline(ofSeconds(10));
    charge(ofMinutes(1));
    start(1);
    if (crashes) {
      SagaFlowTest.restartAfter(sim, ofSeconds(20));
    }
    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("payment 0", "refund payment 0");
  }

  @Test
  void pivotDoesNotStartAfterAnOutageThatOutlastsAWaitAndTheDeadline() {
    flow.deadline(ofSeconds(60));
    charge(ofMillis(1));
    flow.sleep("cool-off", ofSeconds(30));
    flow.step("pay out", it -> calls.add("payout")).asPivot();
    start(10);
    SagaFlowTest.restartAfter(sim, ofMinutes(5));
    sim.runFor(ofSeconds(30));
    assertThat(calls)
        .doesNotContain("payout")
        .filteredOn(it -> it.startsWith("refund"))
        .hasSize(10);
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 300})
  void sagasThatKeepFailingSlowlyDoNotDelayNewOnes(int failing) {
    flow.step(
            "charge",
            it -> {
              if (it.data() < failing) {
                throw new IOException(slowly(ofSeconds(1), "this bank is down"));
              }
            })
        .asPivot();
    start(failing);
    sim.runFor(ofSeconds(20));
    for (int i = failing; i < failing + 5; i++) {
      int number = i;
      call(sim, it -> sagas.start("" + number, number));
      assertThat(after(ofSeconds(3), number).status()).isEqualTo(COMPLETED);
    }
  }

  @Test
  void deadlineEndsABackoff() {
    flow.deadline(ofSeconds(10))
        .step(
            "charge",
            it -> {
              throw new IOException("no route");
            })
        .retried(RetryPolicy.DEFAULT.withDelays(ofMinutes(9), ofMinutes(9)), ofSeconds(1))
        .compensatedBy((it, none) -> {});
    start(1);
    assertThat(after(ofSeconds(10), 0).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void sagaThatIsCancelledWhileItAwaitsAPermitCallsNothing() {
    charge(ofMinutes(1)).withConcurrency(1);
    start(2);
    cancel(1);
    assertThat(after(ofSeconds(1), 1).status()).isEqualTo(COMPENSATED);
    assertThat(after(ofMinutes(3), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).containsExactly("payment 0");
  }

  @Test
  void abandonedCallThatSucceedsIsRecorded() {
    charge(ofMinutes(20));
    start(1);
    assertThat(after(ofMinutes(20), 0).status()).isEqualTo(COMPLETED);
    assertThat(sim.log()).anyMatch(it -> it.contains("troupe.calls.abandon-after"));
  }

  @Test
  void burstWaitsForPermitsWithoutUsingAttempts() {
    var busyUntil = new AtomicLong();
    var open = new IntSummaryStatistics();
    flow.step(
            "charge",
            it -> {
              open.accept((int) open.getCount() + 1 - calls.size());
              long now = sim.time().toMillis();
              Thread.sleep(busyUntil.updateAndGet(end -> Math.max(end, now) + 100) - now);
              calls.add("payment");
            })
        .retried(ONCE, ofSeconds(10))
        .asPivot();
    start(150);
    assertThat(after(ofMinutes(1), 149).status()).isEqualTo(COMPLETED);
    assertThat(open.getCount()).isEqualTo(150);
    assertThat(open.getMax()).isEqualTo(64);
  }

  /**
   * The first 64 calls alone take longer than the timeout, and the provider performs every
   * duplicate.
   */
  @Tag("slow")
  @Test
  void providerThatIsTooSlowForTheDefaultLimitCatchesUp() {
    var busyUntil = new AtomicLong();
    flow.step(
            "charge",
            it -> {
              calls.add("request");
              long now = sim.time().toSeconds();
              Thread.sleep(ofSeconds(busyUntil.updateAndGet(end -> Math.max(end, now) + 5) - now));
            })
        .asPivot();
    start(200);
    sim.runFor(ofMinutes(30));
    assertThat(IntStream.range(0, 200))
        .allMatch(it -> after(Duration.ZERO, it).status() == COMPLETED);
    assertThat(calls).hasSizeLessThan(200 + 2 * 64);
  }

  @Tag("slow")
  @Test
  void providerThatQueuesCatchesUpAlthoughTheClientTimesOutFirst() {
    var busyUntil = new AtomicLong();
    flow.step(
            "charge",
            it -> {
              long now = sim.time().toMillis();
              long wait = busyUntil.updateAndGet(end -> Math.max(end, now) + 500) - now;
              Thread.sleep(Math.min(wait, 10_000));
              if (wait > 10_000) {
                throw new IOException("the client has given up");
              }
            })
        .asPivot();
    start(200);
    sim.runFor(ofMinutes(6));
    assertThat(IntStream.range(0, 200))
        .allMatch(it -> after(Duration.ZERO, it).status() == COMPLETED);
  }

  @Tag("slow")
  @Test
  void slowRefusalsDoNotLowerTheLimit() {
    flow.step(
            "charge",
            it -> {
              Thread.sleep(ofSeconds(2));
              calls.add("declined");
              throw new RejectedException("the card was declined");
            })
        .asPivot();
    start(200);
    sim.runFor(ofSeconds(20));
    assertThat(calls).hasSize(200);
  }

  @Test
  void compensationInheritsTheTimeoutOfItsStep() {
    flow.step("charge", it -> {})
        .compensatedBy((it, none) -> Thread.sleep(ofMinutes(4)))
        .retried(ONCE, ofMinutes(5));
    flow.check("approved", it -> false);
    start(1);
    assertThat(after(ofMinutes(4), 0).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void compensationKeepsItsOwnTimeout() {
    flow.step("charge", it -> {})
        .compensatedBy((it, none) -> Thread.sleep(ofMinutes(4)))
        .compensationRetried(ONCE, ofMinutes(5))
        .retried(ONCE, ofSeconds(1));
    flow.check("approved", it -> false);
    start(1);
    assertThat(after(ofMinutes(4), 0).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void serviceHasTheTimeoutOfAFunctionAndItsOwnLimit() {
    participants =
        it ->
            it.service(
                "cards",
                Integer.class,
                1,
                SagaService.blocking(
                    (request, data) -> {
                      Thread.sleep(ofSeconds(90));
                      calls.add(request.idempotencyKey() + " at " + sim.time().toMinutes());
                    }));
    flow.step(Step.of("cards", "charge")).asPivot();
    start(2);
    assertThat(after(ofMinutes(3), 1).status()).isEqualTo(COMPLETED);
    assertThat(calls)
        .containsExactly("order:0/1/charge/charge at 1", "order:1/1/charge/charge at 3");
  }
}
