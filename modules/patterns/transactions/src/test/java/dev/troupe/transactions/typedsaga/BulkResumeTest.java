package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment's reply was lost, and its retry was rejected. A third request would pay again. */
@Tag("slow")
class BulkResumeTest extends OneNodeOfSagas {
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
