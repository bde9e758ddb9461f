package dev.troupe.transactions.operations;

import static dev.troupe.transactions.operations.Application.ORCHESTRATOR;
import static dev.troupe.transactions.operations.Application.OWNER;
import static dev.troupe.transactions.operations.Application.order;
import static dev.troupe.transactions.operations.Application.step;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Definitions;
import dev.troupe.transactions.saga.Retry;
import dev.troupe.transactions.saga.SagaDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Long deadlines, slow sagas and long outages affect no other saga. */
@SuppressWarnings("deprecation") // Retry must keep working
class LongWaitTest {

  private static SagaDefinition loan(Duration deadline, Duration timeout) {
    var approve = step("approve", "stock").retried(Retry.untilDeadline(timeout)).leavingNothing();
    return SagaDefinition.named("loan", 1).deadline(deadline).step(approve).build();
  }

  @ParameterizedTest
  @ValueSource(longs = {365 * 86_400L, Long.MAX_VALUE})
  void deadlineAndTimeoutBeyondTheSchedulersLimitAreAccepted(long seconds) {
    try (var app = new Application("")) {
      Duration time = Duration.ofSeconds(seconds);
      app.definitions = Definitions.of(loan(time, time), order(1).build());
      app.ignored.add("approve");
      app.restart(ORCHESTRATOR);
      app.start(ORCHESTRATOR, RequestKey.of("loan"), "loan");
      app.restart(ORCHESTRATOR);
      app.start(ORCHESTRATOR, "web", 1);
      assertThat(app.counts(ORCHESTRATOR)).isEqualTo(Map.of(COMPLETED, 1L, RUNNING, 1L));
    }
  }

  @Test
  void timersLongerThanOneSchedulerDelayFireOnTime() {
    try (var app = new Application("")) {
      app.definitions = Definitions.of(loan(Duration.ofDays(50), Duration.ofDays(45)));
      app.restart(ORCHESTRATOR);
      List.of(OWNER, "stock", "payments").forEach(node -> app.sim.node(node).kill());
      app.start(ORCHESTRATOR, RequestKey.of("loan"), "loan");
      app.sim.runFor(Duration.ofDays(44));
      assertThat(app.sim.timesReached("step-retried")).isZero();
      app.sim.runFor(Duration.ofDays(5));
      assertThat(app.sim.timesReached("step-retried")).isOne();
      assertThat(app.get(ORCHESTRATOR, "loan").status()).isEqualTo(RUNNING);
      app.sim.runFor(Duration.ofDays(2));
      assertThat(app.get(ORCHESTRATOR, "loan").status()).isEqualTo(COMPENSATED);
    }
  }

  @Test
  void deadlineIsKeptAlthoughTheClockWasAheadAtTheStartAndOthersRecoverFirst() {
    try (var app = new Application("troupe.saga.max-recovering = 1")) {
      var quick = order(1).deadline(Duration.ofSeconds(5)).build();
      app.definitions = Definitions.of(loan(Duration.ofDays(7), Duration.ofHours(1)), quick);
      app.ignored.addAll(List.of("approve", "reserve"));
      app.sim.node(ORCHESTRATOR).clocks().jump(Duration.ofDays(365));
      app.restart(ORCHESTRATOR);
      for (int i = 1; i <= 10; i++) {
        app.start(ORCHESTRATOR, new RequestKey("loan", i), "loan");
      }
      app.start(ORCHESTRATOR, "web", 1);
      app.sim.node(ORCHESTRATOR).clocks().jump(Duration.ofDays(-365));
      app.requests.clear();
      app.restart(ORCHESTRATOR);

      assertThat(app.get(ORCHESTRATOR, "web").status()).isEqualTo(COMPENSATED);
      assertThat(app.sagasOf("approve")).as("recovered so far").hasSizeBetween(2, 9);
      app.sim.runFor(Duration.ofSeconds(15));
      assertThat(app.sagasOf("approve")).hasSize(10);
    }
  }

  @Test
  void choreographyWaitsForAParticipantBeyondMaxAttempts() {
    try (var app = new Application("")) {
      app.sim.node("payments").kill();
      app.start(OWNER, "web", 3);
      app.sim.runFor(Duration.ofMinutes(5));
      app.restart("payments");
      app.sim.runFor(Duration.ofMinutes(1));
      assertThat(app.counts(OWNER)).isEqualTo(Map.of(COMPLETED, 3L));
    }
  }
}
