package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.deadline.Deadline;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that call their provider through the guards, whose retries the saga does not see. */
class GuardedStepsTest extends OneNodeOfSagas {
  private static final int DECLINED = 402;

  /** A provider that checks the balance first, and whose first reply is this failure. */
  private Guard.Call<Integer> provider(Exception first) {
    return deadline -> {
      calls.add("request");
      return calls.size() == 1 ? failedStage(first) : completedStage(DECLINED);
    };
  }

  private FlowStep<Integer, ?> pay(Function<ActorSystem<?>, CompletionStage<Integer>> request) {
    var system = new CompletableFuture<ActorSystem<?>>();
    onStart = system::complete;
    return flow.step(
            "pay",
            it -> {
              if (request.apply(system.join()).toCompletableFuture().get() == DECLINED) {
                throw new RejectedException("declined");
              }
            })
        .asPivot();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rejectionAfterALostReplyParksTheSaga(boolean hasDeadline) {
    Guard.Call<Integer> provider = provider(new IOException("connection reset"));
    pay(
        system ->
            hasDeadline
                ? Resilience.get(system)
                    .dependency("bank")
                    .call(Deadline.in(system, ofSeconds(10)), provider)
                : Resilience.get(system).call("bank", ofSeconds(10), provider));
    start(1);

    var saga = after(ofMinutes(1), 0);

    assertThat(saga.status()).isEqualTo(PARKED);
    assertThat(saga.note()).contains("unknown outcome", "declined");
  }

  @Test
  void rejectionAfterARequestThatWasNotSentCompensatesTheSaga() {
    Guard.Call<Integer> provider = provider(new UnavailableException("no permit"));
    pay(system -> Resilience.get(system).call("bank", ofSeconds(10), provider));
    start(1);

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).hasSize(2);
  }

  @Test
  void guardMakesNoRetryAfterItsStepHasTimedOut() {
    settings = "troupe.resilience.bank.retry { wait-duration = 10s, jitter = 0 }";
    Guard.Call<Integer> provider = provider(new IOException("connection reset"));
    pay(system -> Resilience.get(system).call("bank", ofMinutes(1), provider))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(5));
    start(1);

    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(PARKED);
    assertThat(calls).hasSize(1);
  }
}
