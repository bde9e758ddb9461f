package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment's reply was lost, and its retry was rejected. A third request would pay again. */
@Tag("slow")
class BulkResumeTest extends OneNodeOfSagas {
  private static final RetryPolicy TWO_ATTEMPTS = RetryPolicy.DEFAULT.withMaxAttempts(2);

  private int rejections = 1;
  private int requests;

  private void pay() throws IOException {
    if (++requests == 1) {
      throw new IOException("connection reset");
    } else if (requests <= 1 + rejections) {
      throw new RejectedException("declined");
    }
  }

  private void startWithPaymentAsPivot() {
    flow.step("pay", it -> pay()).asPivot();
    start(1);
  }

  private void assertIsSkippedAfter(Duration time) {
    assertThat(after(time, 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(0);
  }

  /** The provider pays at the first attempt, but the step cannot read any of its replies. */
  private void startWithUnreadableReplies(boolean hasReversal, RetryPolicy policy, int count) {
    var step = flow.step("reserve", it -> {});
    var _ = hasReversal ? step.reversedBy((it, nothing) -> {}) : step.leavingNothing();
    flow.step(
            "pay",
            it -> {
              requests++;
              throw new IOException("unknown field in the reply");
            })
        .retried(policy, ofSeconds(5))
        .asPivot();
    start(count);
  }

  private String failureOfRetryAll() {
    return "" + call(sim, _ -> sagas.deadLetterQueue().retryAll().handle((_, it) -> "" + it));
  }

  /** The default attempts take about 18 hours, and resuming grants them again. */
  @Test
  void stepWhoseNewAttemptsWouldOutlastTheDayNeedsAConfirmation() {
    startWithUnreadableReplies(true, RetryPolicy.DEFAULT, 1);
    assertThat(after(ofHours(20), 0).status()).isEqualTo(PARKED);

    assertThat(failureOfRetryAll()).contains("RejectedException", "--confirm");
  }

  @Test
  void requestForAConfirmationCountsTheStepsAndNamesTheOldest() {
    startWithUnreadableReplies(true, TWO_ATTEMPTS, 7);
    sim.runFor(ofHours(25));

    assertThat(failureOfRetryAll())
        .contains("Steps in all: 7")
        .containsPattern(
            "the oldest: (the step 'pay' of the saga order:\\d \\(25 h\\)[,.] ){5}Check");
  }

  @Test
  void failedStepOfAFlowWithReversalsNeedsAConfirmationAfterAnHour() {
    startWithUnreadableReplies(true, TWO_ATTEMPTS, 1);
    assertThat(after(ofMinutes(55), 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
    assertThat(after(ofMinutes(10), 0).status()).isEqualTo(PARKED);
    int before = requests;

    assertThat(failureOfRetryAll())
        .contains("RejectedException", "the step 'pay' of the saga order:0", "--confirm");
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);
    assertThat(requests).isEqualTo(before);
    assertThat(call(sim, it -> sagas.deadLetterQueue().confirmed().retryAll())).isEqualTo(1);
  }

  /** Version 0.6 has resumed these. */
  @Test
  void failedStepOfAFlowWithoutReversalsNeedsNoConfirmationAfterADay() {
    startWithUnreadableReplies(false, TWO_ATTEMPTS, 1);
    assertThat(after(ofHours(25), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
  }

  @Test
  void stepThatWasRejectedAtOnceNeedsNoConfirmationAfterADay() {
    flow.step("reserve", it -> {}).reversedBy((it, nothing) -> {});
    flow.step("ship", it -> {}).asPivot();
    flow.step(
        "mail",
        it -> {
          throw new RejectedException("the account is suspended");
        });
    start(1);
    assertThat(after(ofHours(25), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
  }

  @Test
  void paymentAfterThePivotIsSkippedToo() {
    flow.step("ship", it -> {}).asPivot();
    flow.step("pay", it -> pay());
    start(1);

    assertIsSkippedAfter(ofHours(25));
  }

  @Test
  void parallelStepThatEndsLaterDoesNotBeginAnotherDay() {
    var isDown = new AtomicBoolean(true);
    var reserve =
        flow.step(
                "reserve",
                it -> {
                  if (isDown.get()) {
                    throw new IOException("503");
                  }
                  calls.add("reserved");
                })
            .reversedBy((it, nothing) -> {});
    var payment =
        flow.step(
                "pay",
                it -> {
                  if (!calls.contains("reserved")) {
                    throw new IOException("connection reset");
                  }
                  throw new RejectedException("declined");
                })
            .reversedBy((it, nothing) -> {});
    flow.together(reserve, payment);
    start(1);
    sim.runFor(ofHours(3));
    isDown.set(false);

    assertIsSkippedAfter(ofHours(22));
  }

  @Test
  void dayOfAStepBeginsAfterTheSleepBeforeIt() {
    flow.sleep("trial", it -> ofHours(25));
    startWithPaymentAsPivot();
    assertThat(after(ofHours(26), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
  }

  @Test
  void sagaIsResumedWhileAProviderStillKnowsItsKey() {
    startWithPaymentAsPivot();
    assertThat(after(ofHours(1), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
  }

  /** The provider counts from the first request, and not from the latest parking. */
  @Test
  void resumingDoesNotBeginAnotherDay() {
    rejections = 2;
    startWithPaymentAsPivot();
    assertThat(after(ofHours(16), 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);

    assertIsSkippedAfter(ofHours(9));
  }

  @Test
  void afterADayOnlyARequestWithItsKeyResumesIt() {
    startWithPaymentAsPivot();

    assertIsSkippedAfter(ofHours(25));
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retry("0"))).isEqualTo(true);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPLETED);
  }
}
