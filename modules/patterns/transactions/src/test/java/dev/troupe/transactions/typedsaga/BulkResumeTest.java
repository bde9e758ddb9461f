package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment's reply was lost, and its retry was rejected. A third request would pay again. */
@Tag("slow")
class BulkResumeTest extends OneNodeOfSagas {
  private int rejections = 1;

  @BeforeEach
  void park() {
    flow.step(
            "pay",
            it -> {
              calls.add("request");
              if (calls.size() == 1) {
                throw new IOException("connection reset");
              } else if (calls.size() <= 1 + rejections) {
                throw new RejectedException("declined");
              }
            })
        .asPivot();
    start(1);
  }

  @Test
  void sagaIsResumedWhileAProviderStillKnowsItsKey() {
    assertThat(after(ofHours(1), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
  }

  /** The provider counts from the first request, and not from the latest parking. */
  @Test
  void resumingDoesNotBeginAnotherDay() {
    rejections = 2;
    assertThat(after(ofHours(16), 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);
    assertThat(after(ofHours(9), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(0);
  }

  @Test
  void afterADayOnlyARequestWithItsKeyResumesIt() {
    assertThat(after(ofHours(25), 0).status()).isEqualTo(PARKED);

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(0);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);
    assertThat(call(sim, it -> sagas.deadLetterQueue().retry("0"))).isEqualTo(true);
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(COMPLETED);
  }
}
