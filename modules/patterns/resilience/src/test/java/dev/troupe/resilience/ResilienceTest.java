package dev.troupe.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResilienceTest {

  private final Simulation sim =
      Simulation.seeded(1)
          .config(
              """
              troupe.resilience.bank {
                circuit-breaker { minimum-number-of-calls = 4, wait-duration-in-open-state = 1m }
                bulkhead { max-concurrent-calls = 1, queue-capacity = 0 }
              }""")
          .node("n1", node -> Behaviors.empty())
          .start()
          .runFor(Duration.ofMillis(100));

  private int attempts;

  @AfterEach
  void stop() {
    sim.close();
  }

  private CompletableFuture<String> begin(CompletionStage<String> result) {
    return begin(result, result);
  }

  private CompletableFuture<String> begin(
      CompletionStage<String> first, CompletionStage<String> later) {
    var call = new ArrayList<CompletableFuture<String>>();
    Guard.Call<String> counted =
        deadline -> {
          return attempts++ == 0 ? first : later;
        };
    sim.node("n1")
        .call(
            "call",
            system ->
                call.add(
                    Resilience.get(system)
                        .call("bank", Duration.ofSeconds(5), counted)
                        .toCompletableFuture()));
    sim.eventually(Duration.ofSeconds(1), "it has begun", () -> !call.isEmpty());
    return call.getFirst();
  }

  private Throwable failureOf(CompletableFuture<String> call) {
    sim.eventually(Duration.ofSeconds(10), "it has failed", call::isCompletedExceptionally);
    return call.exceptionNow();
  }

  @Test
  void rejectionIsNeitherRetriedNorCountedByTheBreaker() {
    var rejected = new RejectedException("no such account");
    for (int i = 0; i < 10; i++) {
      assertThat(failureOf(begin(CompletableFuture.failedStage(rejected)))).isSameAs(rejected);
    }
    assertThat(attempts).isEqualTo(10);
  }

  @Test
  void openCircuitMeansUnavailableOnlyIfNoAttemptWasMade() {
    var reset = CompletableFuture.<String>failedStage(new IOException("reset"));
    assertThat(failureOf(begin(reset))).isInstanceOf(IOException.class);
    assertThat(failureOf(begin(reset))).isInstanceOf(OutcomeUnknownException.class);
    assertThat(failureOf(begin(reset)))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("'bank' was not made");
    assertThat(attempts).isEqualTo(4);
  }

  @Test
  void timeoutMeansUnknownAndAFullBulkheadMeansUnavailable() {
    var hanging = begin(new CompletableFuture<>());
    assertThat(failureOf(begin(new CompletableFuture<>())))
        .isInstanceOf(UnavailableException.class);
    assertThat(failureOf(hanging)).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void cancellingStopsTheRetries() {
    begin(CompletableFuture.failedStage(new IOException("reset"))).cancel(false);
    sim.runFor(Duration.ofSeconds(10));
    assertThat(attempts).isEqualTo(1);
  }

  @Test
  void rejectedRetryDoesNotHideThatTheFirstAttemptMayHaveApplied() {
    var rejected = new RejectedException("the token has expired");
    var call =
        begin(
            CompletableFuture.failedStage(new IOException("reset")),
            CompletableFuture.failedStage(rejected));
    assertThat(failureOf(call)).isInstanceOf(OutcomeUnknownException.class).hasCause(rejected);
  }

  @Test
  void unavailableRetryDoesNotHideThatTheFirstAttemptMayHaveApplied() {
    var call =
        begin(
            CompletableFuture.failedStage(new OutcomeUnknownException("no reply")),
            CompletableFuture.failedStage(new UnavailableException("no quorum")));
    assertThat(failureOf(call)).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void attemptsWithoutEffectLeaveTheCallUnavailable() {
    var unavailable = CompletableFuture.<String>failedStage(new UnavailableException("no quorum"));
    assertThat(failureOf(begin(unavailable))).isInstanceOf(UnavailableException.class);
    assertThat(failureOf(begin(unavailable)))
        .as("the circuit opens")
        .isInstanceOf(UnavailableException.class);
  }

  @Test
  void rejectionsThroughTheDependencyLeaveItsCircuitClosed() {
    Supplier<CompletionStage<String>> declined =
        () -> {
          attempts++;
          throw new RejectedException("card declined");
        };
    sim.node("n1")
        .call(
            "declined cards",
            system -> {
              var bank = Resilience.get(system).dependency("bank");
              for (int i = 0; i < 10; i++) {
                bank.call(Deadline.in(system, Duration.ofSeconds(5)), deadline -> declined.get());
                catchThrowable(() -> bank.circuitBreaker().executeSupplier(declined));
              }
            });
    sim.runFor(Duration.ofSeconds(5));

    assertThat(attempts).isEqualTo(20);
    assertThat(begin(CompletableFuture.completedStage("paid"))).isCompletedWithValue("paid");
  }
}
