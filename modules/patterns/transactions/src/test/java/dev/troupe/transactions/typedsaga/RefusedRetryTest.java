package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A debit that checks the balance first, and so refuses its own retry. */
class RefusedRetryTest extends OneNodeOfSagas {
  private int balance = 100;

  private FlowStep<Integer, Void> debit() {
    return flow.step(
        "debit",
        it -> {
          if (balance < 70) {
            throw new RejectedException("insufficient funds");
          }
          balance -= 70;
          Thread.sleep(ofSeconds(5));
          throw new IOException("read timed out");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepIsCompensatedAfterALostReplyOrACrash(boolean crashes) {
    debit().compensatedBy((it, result) -> balance += 70);
    start(1);
    if (crashes) {
      SagaFlowTest.restartAfter(sim, ofSeconds(1));
    }

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(balance).isEqualTo(100);
  }

  @Test
  void pivotParksItsSagaAndResumingDoesNotRemoveTheDoubt() {
    debit().asPivot();
    start(1);
    assertThat(after(ofMinutes(1), 0).note()).contains("may have been done", "insufficient funds");
    SagasTest.call(sim, it -> sagas.deadLetterQueue().retryAll());

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(PARKED);
  }

  @Test
  void refusalOfTheFirstAttemptNeedsNoCompensation() {
    balance = 10;
    debit().compensatedBy((it, result) -> balance += 70);
    start(1);

    assertThat(after(ofMinutes(1), 0).note()).isEqualTo("debit was refused: insufficient funds");
    assertThat(balance).isEqualTo(10);
  }

  @Test
  void conclusiveRefusalOfAPivotCompensatesItsSagaAfterAnOutage() {
    flow.step(
            "charge",
            it -> {
              calls.add("charge");
              throw calls.size() < 3
                  ? new IOException("status 503")
                  : RejectedException.conclusive("declined");
            })
        .asPivot();
    start(1);

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
  }

  @Test
  void refusedRetryOfARefundSaysThatItMayHaveBeenPaid() {
    flow.step("charge", it -> {})
        .compensatedBy(
            (it, result) -> {
              calls.add("refund");
              throw calls.size() == 1
                  ? new IOException("read timed out")
                  : new RejectedException("no funds");
            });
    flow.check("approved", it -> false);
    start(1);

    assertThat(after(ofMinutes(1), 0).note()).contains("unknown outcome", "no funds");
  }
}
