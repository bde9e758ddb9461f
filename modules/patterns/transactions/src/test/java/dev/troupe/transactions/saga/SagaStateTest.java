package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.CompensationDecided;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.NotParked;
import dev.troupe.transactions.saga.Saga.Started;
import dev.troupe.transactions.saga.Saga.StepDecided;
import dev.troupe.transactions.saga.Saga.StepRetried;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SagaStateTest {

  private final ShardDriver shard = new ShardDriver(Plans.order(1));

  private List<String> undone() {
    return shard.events.stream()
        .filter(CompensationDecided.class::isInstance)
        .map(event -> ((CompensationDecided) event).step())
        .toList();
  }

  private List<String> asked() {
    return shard.events.stream()
        .filter(StepDecided.class::isInstance)
        .map(event -> ((StepDecided) event).step())
        .toList();
  }

  @Test
  void stepsFollowOneAnotherUntilAllAreDone() {
    assertThat(shard.start(1)).isEqualTo(new Started(ShardDriver.id(1), 1));
    for (String step : List.of("reserve", "charge", "ship", "notify")) {
      assertThat(shard.status(1, step)).isEqualTo(StepStatus.DOING);
      shard.done(1, step);
    }
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPLETED);
    assertThat(asked()).containsExactly("reserve", "charge", "ship", "notify");
  }

  @Test
  void pendingStepsAreVisible() {
    shard.start(1);
    var standing = shard.saga(1).standing();
    assertThat(standing.status()).isEqualTo(SagaStatus.RUNNING);
    assertThat(standing.steps())
        .extracting(Saga.StepStanding::status)
        .containsExactly(
            StepStatus.DOING, StepStatus.PENDING, StepStatus.PENDING, StepStatus.PENDING);
  }

  @Test
  void refusalCompensatesEarlierStepsInReverse() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.refuse(1, "ship");
    assertThat(undone()).containsExactly("charge");
    shard.done(1, "charge");
    assertThat(undone()).containsExactly("charge", "reserve");
    shard.done(1, "reserve");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(shard.saga(1).note()).isEqualTo("ship was refused: no ship");
    assertThat(shard.status(1, "notify")).isEqualTo(StepStatus.PENDING);
  }

  @Test
  void refusedStepIsNotCompensated() {
    shard.start(1);
    shard.refuse(1, "reserve");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(undone()).isEmpty();
  }

  @Test
  void refusedStepIsNotCompensatedWithItsParallelSteps() {
    var group = new ShardDriver(Plans.together());
    group.start(1);
    group.done(1, "reserve");
    group.done(1, "check");
    group.refuse(1, "charge");
    assertThat(group.status(1, "reserve")).isEqualTo(StepStatus.COMPENSATING);
    assertThat(group.status(1, "charge")).isEqualTo(StepStatus.REFUSED);
  }

  @Test
  void unansweredStepIsCompensated() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.silence(1, "charge");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(undone()).containsExactly("charge");
    assertThat(shard.request(1, "charge").facts()).isEqualTo(Facts.of("receipt", "unknown"));
  }

  @Test
  void expiredReplyIsAnUnknownOutcome() {
    shard.start(1);
    shard.expire(1, "reserve");
    assertThat(undone()).containsExactly("reserve");
  }

  @Test
  void compensationHasItsOwnKey() {
    shard.start(1);
    RequestKey action = shard.request(1, "reserve").key();
    shard.done(1, "reserve");
    RequestKey second = shard.request(1, "charge").key();
    shard.refuse(1, "charge");
    Request undoing = shard.request(1, "reserve");
    assertThat(undoing.what()).isEqualTo("undo-reserve");
    assertThat(undoing.facts()).isEqualTo(Facts.of("receipt", "reserve"));
    assertThat(undoing.key()).isNotIn(action, second);
  }

  @Test
  void aRetryRepeatsTheKeyAndTheRequest() {
    shard.start(1);
    Request first = shard.request(1, "reserve");
    assertThat(shard.attemptTimedOut(1, "reserve")).isFalse();
    assertThat(shard.retry(first.key()))
        .singleElement()
        .isInstanceOfSatisfying(
            StepRetried.class, retried -> assertThat(retried.attempt()).isEqualTo(2));
    assertThat(shard.request(1, "reserve")).isEqualTo(first);
  }

  @Test
  void afterACrashTheSameKeysAreAwaitedAndTheAttemptsStillCount() {
    shard.start(1);
    Request first = shard.request(1, "reserve");
    shard.attemptTimedOut(1, "reserve");
    shard.retry(first.key());
    shard.restart();
    assertThat(shard.state.table().awaited(ShardDriver.id(1))).containsExactly(first.key());
    assertThat(shard.saga(1).step("reserve").attempts()).isEqualTo(2);
    shard.attemptTimedOut(1, "reserve");
    shard.retry(first.key());
    assertThat(shard.attemptTimedOut(1, "reserve")).as("the third attempt is the last").isTrue();
    assertThat(shard.status(1, "reserve")).isEqualTo(StepStatus.COMPENSATING);
  }

  @Test
  void keyIsNotReusedAfterItsSagaIsEvicted() {
    var small = new ShardDriver("max-finished = 1", Definitions.of(Plans.order(1)));
    small.start(1);
    small.start(2);
    long highest = small.request(2, "reserve").key().sequence();
    small.refuse(2, "reserve");
    small.refuse(1, "reserve");
    assertThat(small.state.table().get(ShardDriver.id(2)))
        .isEqualTo(new NoSuchSaga(ShardDriver.id(2)));
    small.restartFromSnapshot();
    small.start(3);
    assertThat(small.request(3, "reserve").key().sequence()).isEqualTo(highest + 1);
  }

  @Test
  void failureAfterThePivotIsNotCompensated() {
    shard.start(1);
    List.of("reserve", "charge", "ship").forEach(step -> shard.done(1, step));
    shard.refuse(1, "notify");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    assertThat(shard.saga(1).note()).isEqualTo("notify was refused: no notify");
    assertThat(undone()).isEmpty();
  }

  @Test
  void unansweredPivotParksTheSaga() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.silence(1, "ship");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    assertThat(undone()).isEmpty();
    Request first = shard.request(1, "ship");
    shard.resume(1);
    assertThat(shard.request(1, "ship")).as("it may still be in flight").isEqualTo(first);
    assertThat(shard.saga(1).step("ship").attempts()).isEqualTo(1);
    shard.done(1, "ship");
    shard.done(1, "notify");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPLETED);
  }

  @Test
  void failedCompensationParksTheSagaUntilResumed() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.refuse(1, "ship");
    shard.silence(1, "charge");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.COMPENSATION_FAILED);
    assertThat(shard.status(1, "reserve")).isEqualTo(StepStatus.DONE);
    Request first = shard.request(1, "charge");

    shard.restartFromSnapshot();
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    assertThat(shard.resume(1)).isEqualTo(new Saga.Accepted(ShardDriver.id(1)));
    assertThat(shard.request(1, "charge")).as("it was never answered").isEqualTo(first);
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.COMPENSATING);
    shard.refuse(1, "charge");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    shard.resume(1);
    Request second = shard.request(1, "charge");
    assertThat(second.key()).as("this one was refused").isNotEqualTo(first.key());
    shard.expire(1, "charge");
    shard.resume(1);
    assertThat(shard.request(1, "charge").key())
        .as("its reply has expired")
        .isNotEqualTo(second.key());
    shard.done(1, "charge");
    shard.done(1, "reserve");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATED);
  }

  @Test
  void onlyAParkedSagaCanBeAbandoned() {
    shard.start(1);
    assertThat(shard.abandon(1)).isEqualTo(new NotParked(ShardDriver.id(1), SagaStatus.RUNNING));
    assertThat(shard.abandon(9)).isEqualTo(new NoSuchSaga(ShardDriver.id(9)));
    List.of("reserve", "charge", "ship").forEach(step -> shard.done(1, step));
    shard.refuse(1, "notify");
    assertThat(shard.abandon(1)).isEqualTo(new Saga.Accepted(ShardDriver.id(1)));
    assertThat(shard.status(1)).isEqualTo(SagaStatus.ABANDONED);
    assertThat(shard.saga(1).note()).contains("ann", "by hand", "no notify");
    assertThat(shard.resume(1)).isEqualTo(new NotParked(ShardDriver.id(1), SagaStatus.ABANDONED));
  }

  @Test
  void deadlineCompensatesStepsInFlight() {
    shard.start(1);
    shard.done(1, "reserve");
    Request charge = shard.request(1, "charge");
    shard.pass(Plans.DEADLINE.minusMillis(1));
    assertThat(shard.deadline(1)).isEmpty();
    shard.pass(Duration.ofMillis(1));
    shard.deadline(1);
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(shard.saga(1).standing().pastDeadline()).isTrue();
    assertThat(undone()).containsExactly("charge");
    assertThat(shard.answer(new Participant.Done(charge.key(), Facts.NONE)))
        .as("too late")
        .isEmpty();
  }

  @Test
  void deadlineDoesNotAffectThePivotOrLaterSteps() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.pass(Plans.DEADLINE);
    shard.deadline(1);
    assertThat(shard.status(1)).isEqualTo(SagaStatus.RUNNING);
    assertThat(shard.saga(1).pastDeadline()).isTrue();
    shard.done(1, "ship");
    shard.done(1, "notify");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPLETED);
    assertThat(shard.saga(1).standing().pastDeadline()).isTrue();
  }

  /** Otherwise a parcel could be shipped and its charge refunded. */
  @Test
  void deadlineDoesNotCompensateAPivotWithUnknownOutcome() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.expire(1, "ship");
    shard.pass(Plans.DEADLINE);
    shard.deadline(1);
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    shard.resume(1);
    assertThat(shard.status(1, "ship")).isEqualTo(StepStatus.DOING);
    assertThat(undone()).isEmpty();
  }

  @Test
  void aDeadlineThatPassedWhileTheNodeWasDownCounts() {
    shard.start(1);
    shard.pass(Plans.DEADLINE.plusHours(1));
    shard.restart();
    shard.deadline(1);
    assertThat(undone()).containsExactly("reserve");
  }

  @Test
  void aStageWaitsForAllItsSteps() {
    var group = new ShardDriver(Plans.together());
    group.start(1);
    group.done(1, "charge");
    group.done(1, "check");
    assertThat(group.status(1, "pack")).isEqualTo(StepStatus.PENDING);
    group.done(1, "reserve");
    assertThat(group.status(1, "pack")).isEqualTo(StepStatus.DOING);
  }

  @Test
  void refusalAwaitsParallelStepsWithoutRetryingThem() {
    var group = new ShardDriver(Plans.together());
    group.start(1);
    group.refuse(1, "check");
    assertThat(group.status(1)).isEqualTo(SagaStatus.RUNNING);
    group.done(1, "reserve");
    assertThat(group.attemptTimedOut(1, "charge")).as("no second attempt").isTrue();
    assertThat(group.status(1)).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(group.status(1, "reserve")).isEqualTo(StepStatus.COMPENSATING);
    assertThat(group.status(1, "charge")).isEqualTo(StepStatus.COMPENSATING);
  }

  @Test
  void retryIsSkippedAfterAParallelStepFailed() {
    var group = new ShardDriver(Plans.together());
    group.start(1);
    RequestKey charge = group.request(1, "charge").key();
    assertThat(group.attemptTimedOut(1, "charge")).isFalse();
    group.refuse(1, "check");
    group.done(1, "reserve");
    assertThat(group.retry(charge)).noneMatch(StepRetried.class::isInstance);
    assertThat(group.status(1)).isEqualTo(SagaStatus.COMPENSATING);
  }

  @Test
  void failingRequestFunctionCountsAsARefusal() {
    var definition =
        SagaDefinition.named("order", 1)
            .step(Plans.undoable("reserve"))
            .pivot(Step.of("charge", "service", "x", k -> Facts.of("card", k.facts().text("card"))))
            .build();
    var strict = new ShardDriver(definition);
    strict.start(1);
    strict.done(1, "reserve");
    assertThat(strict.status(1)).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(strict.saga(1).note()).contains("charge was refused", "'card'", "[item]");
  }

  @Test
  void duplicateReplyIsIgnored() {
    shard.start(1);
    var done = new Participant.Done(shard.request(1, "reserve").key(), Facts.NONE);
    shard.answer(done);
    assertThat(shard.answer(done)).isEmpty();
  }
}
