package dev.troupe.starter;

import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Resilience;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A step that calls its provider under a rate limit. */
@Tag("slow")
class LimitedStepsTest extends WalletFixture {

  @Test
  void rejectionOfAGuardsRetryParksTheSaga() {
    var limiter = onNode(() -> CoordinationService.get(system).rateLimiter("bank", 100));
    Guard.Call<Boolean> pay =
        deadline -> {
          calls.add("request");
          return calls.size() == 1
              ? failedStage(new IOException("connection reset"))
              : completedStage(false);
        };
    flow.step(
            "pay",
            it -> {
              var isPaid =
                  limiter.call(() -> Resilience.get(system).call("bank", ofSeconds(10), pay));
              if (!isPaid.toCompletableFuture().get()) {
                throw new RejectedException("declined");
              }
            })
        .asPivot();

    assertThat(statusAfter(ofMinutes(1))).isEqualTo(PARKED);
  }
}
