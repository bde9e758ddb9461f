package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure that nobody has asked to end a saga parks it. */
class UndecidedFailuresTest extends OneNodeOfSagas {
  /** The default number of attempts, without their delays. */
  private static final RetryPolicy QUICK =
      new RetryPolicy(
          RetryPolicy.DEFAULT.maxAttempts(), Duration.ofMillis(1), 1, Duration.ofMillis(1), 0);

  private static final Signal<Boolean> PAID = new Signal<>("paid", Boolean.class);

  private boolean isDown = true;

  private FlowStep<Integer, Void> mail() {
    return flow.step(
            "mail",
            it -> {
              if (isDown) {
                throw new IOException("connection refused");
              }
            })
        .leavingNothing();
  }

  private void resume() {
    call(sim, it -> sagas.deadLetterQueue().retry("0"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outageParksALoopOrAFlowWithAReversalUntilItIsResumed(boolean isLoop) {
    var charge = flow.step("charge", it -> {});
    mail().retried(QUICK, ofSeconds(5));
    if (isLoop) {
      charge.compensatedBy((it, none) -> calls.add("refund"));
      flow.sleep("month", ofSeconds(1));
      flow.repeatFrom(charge, it -> it.round() < 2);
    } else {
      charge.reversedBy((it, none) -> calls.add("refund"));
    }
    start(1);
    assertThat(after(ofMinutes(3), 0).status()).isEqualTo(PARKED);

    isDown = false;
    resume();

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
    assertThat(calls).isEmpty();
  }

  @Test
  void explicitLimitCompensates() {
    flow.step("charge", it -> {}).reversedBy((it, none) -> calls.add("refund"));
    mail().retried(QUICK.withMaxAttempts(3), ofSeconds(5));
    start(1);

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("refund");
  }

  private void render() {
    flow.step(
            "render",
            it -> {
              calls.add("render");
              Thread.sleep(isDown ? ofMinutes(10) : ofSeconds(1));
            })
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofHours(1))
        .asPivot();
  }

  @Test
  void stepThatCrashesItsNodeFiveTimesParksItsSaga() {
    render();
    start(1);
    for (int crash = 1; crash <= 7; crash++) {
      SagaFlowTest.restartAfter(sim, ofSeconds(1));
      sim.runFor(ofSeconds(45));
    }
    assertThat(calls).hasSize(5);
    assertThat(after(ofSeconds(1), 0).note()).contains("crashed 5 times during 'render'");

    isDown = false;
    resume();

    assertThat(after(ofMinutes(1), 0).status()).isEqualTo(COMPLETED);
  }

  @Test
  void deploysThatInterruptALongCallAreNoCrashes() {
    render();
    start(1);
    for (int deploy = 1; deploy <= 7; deploy++) {
      sim.node("n1").stop();
      sim.eventually(ofMinutes(3), "the stop", () -> !sim.node("n1").isUp());
      sim.node("n1").restart();
      sim.runFor(ofSeconds(45));
    }

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(RUNNING);
    assertThat(calls).hasSize(8);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void loopThatWaitsUntilTheSamePastInstantIsParked(boolean sleeps) {
    FlowStep<Integer, ?> wait =
        sleeps
            ? flow.sleepUntil("due", it -> Instant.EPOCH)
            : flow.awaitOptionalUntil(PAID, it -> Instant.EPOCH);
    flow.step("remind", it -> calls.add("remind")).leavingNothing();
    flow.repeatFrom(wait, it -> it.round() < 100);
    start(1);

    assertThat(after(ofSeconds(10), 0).note()).contains("5 rounds in a row", "1970-01-01");
    assertThat(calls).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void loopThatCatchesUpOrWorksThroughPagesIsNotParked(boolean catchesUp) {
    var wait = flow.sleepUntil("due", it -> Instant.EPOCH.plusSeconds(catchesUp ? it.round() : 0));
    flow.step("page", Long.class, it -> catchesUp ? 0 : it.round()).leavingNothing();
    flow.repeatFrom(wait, it -> it.round() < 20);
    start(1);

    assertThat(after(ofSeconds(10), 0).status()).isEqualTo(COMPLETED);
  }
}
