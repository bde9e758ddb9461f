package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.SagaResumed;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replies that arrive after a timeout has parked their saga. */
class LateAnswerTest {

  private final ShardDriver shard = new ShardDriver(Plans.order(1));

  /** Parks a saga by leaving its pivot unanswered. */
  private RequestKey parkedAtThePivot() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.silence(1, "ship");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    return shard.request(1, "ship").key();
  }

  private List<String> again() {
    return shard.events.stream()
        .filter(SagaResumed.class::isInstance)
        .flatMap(event -> ((SagaResumed) event).again().stream())
        .toList();
  }

  @Test
  void lateSuccessIsRecordedAndNotRequestedAgain() {
    RequestKey ship = parkedAtThePivot();
    shard.restartFromSnapshot();
    shard.answer(new Participant.Done(ship, Facts.of("receipt", "late")));
    assertThat(shard.status(1)).as("it waits for an operator").isEqualTo(SagaStatus.PARKED);
    assertThat(shard.status(1, "ship")).isEqualTo(StepStatus.DONE);
    assertThat(shard.saga(1).step("ship").results()).isEqualTo(Facts.of("receipt", "late"));
    shard.restart();
    shard.resume(1);
    assertThat(again()).isEmpty();
    assertThat(shard.request(1, "ship").key()).isEqualTo(ship);
    assertThat(shard.status(1, "notify")).isEqualTo(StepStatus.DOING);
  }

  @Test
  void lateRefusalLeadsToANewKey() {
    RequestKey ship = parkedAtThePivot();
    shard.answer(new Participant.Refused(ship, "no carrier"));
    assertThat(shard.status(1, "ship")).isEqualTo(StepStatus.REFUSED);
    shard.resume(1);
    assertThat(shard.request(1, "ship").key()).isNotEqualTo(ship);
  }

  @Test
  void aLateExpiryLeavesItUnknownButItsKeyIsDead() {
    RequestKey ship = parkedAtThePivot();
    shard.answer(new Participant.Expired(ship));
    assertThat(shard.status(1, "ship")).isEqualTo(StepStatus.UNKNOWN);
    shard.resume(1);
    assertThat(shard.request(1, "ship").key()).isNotEqualTo(ship);
  }

  @Test
  void aSecondLateAnswerChangesNothing() {
    RequestKey ship = parkedAtThePivot();
    shard.answer(new Participant.Done(ship, Facts.NONE));
    assertThat(shard.answer(new Participant.Refused(ship, "who asks?"))).isEmpty();
    assertThat(shard.status(1, "ship")).isEqualTo(StepStatus.DONE);
  }

  @Test
  void lateSuccessOfACompensationIsNotRepeated() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.done(1, "charge");
    shard.refuse(1, "ship");
    shard.silence(1, "charge");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    RequestKey undo = shard.request(1, "charge").key();
    shard.answer(new Participant.Done(undo, Facts.NONE));
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.COMPENSATED);
    assertThat(shard.status(1)).isEqualTo(SagaStatus.PARKED);
    shard.resume(1);
    assertThat(shard.status(1, "reserve")).isEqualTo(StepStatus.COMPENSATING);
    shard.done(1, "reserve");
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATED);
    assertThat(shard.request(1, "charge").key()).isEqualTo(undo);
  }

  /** A late reply to an action does not affect its compensation. */
  @Test
  void lateReplyToAnActionIsIgnoredDuringCompensation() {
    shard.start(1);
    shard.done(1, "reserve");
    shard.silence(1, "charge");
    RequestKey charge =
        shard.events.stream()
            .filter(Saga.StepDecided.class::isInstance)
            .map(event -> ((Saga.StepDecided) event))
            .filter(event -> event.step().equals("charge"))
            .map(event -> event.request().key())
            .findFirst()
            .orElseThrow();
    assertThat(shard.status(1)).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(shard.answer(new Participant.Done(charge, Facts.NONE))).isEmpty();
    assertThat(shard.status(1, "charge")).isEqualTo(StepStatus.COMPENSATING);
  }

  @Test
  void abandonedSagaIgnoresReplies() {
    RequestKey ship = parkedAtThePivot();
    shard.abandon(1);
    assertThat(shard.answer(new Participant.Done(ship, Facts.NONE))).isEmpty();
    assertThat(shard.status(1)).isEqualTo(SagaStatus.ABANDONED);
  }
}
