package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.SagaStatus.ABANDONED;
import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static dev.troupe.transactions.saga.SagaStatus.PARKED;
import static dev.troupe.transactions.saga.SagaStatus.RUNNING;
import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A charge is abandoned after 12 minutes, and succeeds after 20. */
class LateSuccessTest extends OneNodeOfSagas {
  private static final String SHORT_TTL =
      "troupe.saga { shards = 1, max-finished = 1, finished-ttl = 2m, sessions { window = 1m, max-retry-duration = 1m } }";

  private final Set<String> keys = new LinkedHashSet<>();

  /** The provider ignores a key that it has seen. */
  private void send(SagaContext<Integer> step, String request) {
    if (step.data() == 0 && keys.add(step.idempotencyKey())) {
      calls.add(request);
    }
  }

  private String charge(SagaContext<Integer> step) {
    return step.data() == 0 ? slowly(ofMinutes(20), "payment") : "other";
  }

  private void startAndCancel() {
    start(1);
    call(sim, it -> sagas.cancel("0", "test"));
  }

  private List<DeadLetters.Entry> deadLetters() {
    var entries = new ArrayList<DeadLetters.Entry>();
    call(sim, it -> sagas.deadLetterQueue().list(10).thenApply(entries::addAll));
    return entries;
  }

  private void resume() {
    assertThat(call(sim, it -> sagas.deadLetterQueue().retry("0"))).isEqualTo(true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void compensatedSagaIsParkedDurablyAndResumingItRefundsNothing(boolean isEvicted) {
    settings = "troupe.saga { shards = 1, max-finished = %d }".formatted(isEvicted ? 1 : 2);
    var stock =
        flow.step("reserve", String.class, it -> "stock")
            .compensatedBy((it, held) -> calls.add("release"));
    flow.step("charge", String.class, this::charge)
        .compensatedBy(
            (it, paid) ->
                send(it, "refund %s for %s".formatted(paid.orElse("nothing"), it.get(stock))));
    startAndCancel();
    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(COMPENSATED);
    call(sim, it -> sagas.run("1", 1, ofSeconds(5)));
    assertThat(after(ofSeconds(1), 0).steps().isEmpty()).isEqualTo(isEvicted);
    sim.node("n1").configure("troupe.saga.max-finished = 1");
    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(6)), ofSeconds(1));
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);
    resume();
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(PARKED);
    assertThat(after(ofSeconds(1), 0).steps().getLast().results().text("json")).contains("payment");
    assertThat(calls).containsExactly("refund nothing for stock", "release", "payment");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reopenedSagaKeepsADeadlineThatHadPassed(boolean isEvicted) {
    settings = "troupe.saga { shards = 1, max-finished = %d }".formatted(isEvicted ? 1 : 2);
    flow.deadline(ofMinutes(1));
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> send(it, "refund"));
    start(1);
    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(COMPENSATED);
    call(sim, it -> sagas.run("1", 1, ofSeconds(5)));
    var finished = after(ofSeconds(1), 0);

    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(6)), ofSeconds(1));
    assertThat(after(ofSeconds(5), 0).status()).isEqualTo(PARKED);
    call(sim, it -> sagas.settleAsUndone("0", "charge", "test"));
    resume();

    var reopened = after(ofSeconds(1), 0);
    assertThat(reopened.status()).isEqualTo(COMPENSATED);
    // Eviction keeps only the outcome.
    assertThat(reopened.pastDeadline()).isEqualTo(finished.pastDeadline()).isEqualTo(!isEvicted);
    assertThat(reopened.deadline()).isEqualTo(finished.deadline());
  }

  @Test
  void sagaThatFinishedInTimeDoesNotMissItsDeadlineByBeingReopened() {
    flow.deadline(ofMinutes(17));
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> send(it, "refund"));
    startAndCancel();
    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(COMPENSATED);

    var reopened = after(ofMinutes(10), 0);

    assertThat(reopened.status()).isEqualTo(PARKED);
    assertThat(reopened.pastDeadline()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void openRefundEndsFirstAndKeepsItsRequest(boolean crashes) {
    flow.step("reserve", it -> {}).compensatedBy((it, none) -> calls.add("release"));
    flow.step("charge", String.class, this::charge)
        .compensatedBy(
            (it, paid) -> {
              keys.add(it.idempotencyKey() + paid);
              slowly(ofMinutes(10), "refund");
            });
    startAndCancel();
    assertThat(after(ofMinutes(21), 0).status()).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(calls).containsExactly("payment");
    if (crashes) {
      SagaFlowTest.restartAfter(sim, ofSeconds(1));
    }

    assertThat(after(ofMinutes(11), 0).status()).isEqualTo(PARKED);
    assertThat(calls).endsWith("refund", "release");
    assertThat(keys).hasSize(1);
  }

  @Test
  void refundKeepsItsRetriesAndItsRequest() {
    flow.step("charge", String.class, this::charge)
        .compensatedBy(
            (it, paid) -> {
              keys.add(it.idempotencyKey() + paid);
              if (sim.time().toMinutes() < 40) {
                throw new IOException("503");
              }
              calls.add("refund");
            });
    startAndCancel();
    assertThat(after(ofMinutes(21), 0).status()).isEqualTo(SagaStatus.COMPENSATING);
    SagaFlowTest.restartAfter(sim, ofSeconds(1));

    assertThat(after(ofMinutes(30), 0).note()).contains("its compensation, which succeeded");
    assertThat(calls).containsExactly("payment", "refund");
    assertThat(keys).hasSize(1);
  }

  @Test
  void refundThatKeepsFailingAfterALateSuccessIsADeadLetterThatNamesIt() {
    flow.step("charge", String.class, this::charge)
        .compensatedBy((it, paid) -> send(it, "refund " + paid.orElseThrow()));
    startAndCancel();
    assertThat(after(ofMinutes(19), 0).note()).doesNotContain("has succeeded");
    assertThat(deadLetters()).isEmpty();

    assertThat(after(ofMinutes(2), 0).note()).contains("'charge' has succeeded");
    SagaFlowTest.restartAfter(sim, ofSeconds(1));
    sim.runFor(ofSeconds(5));
    assertThat(deadLetters()).singleElement().asString().contains("'charge' has succeeded");
    resume();
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(SagaStatus.COMPENSATING);

    assertThat(call(sim, it -> sagas.deadLetterQueue().drop("0"))).isEqualTo(true);
    assertThat(after(ofSeconds(1), 0).note()).contains("'charge' has succeeded");
    assertThat(calls).containsExactly("payment");
  }

  @Test
  void abandonedSagaRecordsTheSuccessOfItsOpenRefund() {
    flow.step("charge", String.class, this::charge)
        .compensatedBy(
            (it, paid) -> {
              if (sim.time().toMinutes() < 21) {
                throw new IOException("503");
              }
              slowly(ofMinutes(5), "refund");
            });
    startAndCancel();
    assertThat(call(sim.runFor(ofMinutes(23)), it -> sagas.deadLetterQueue().drop("0")))
        .isEqualTo(true);
    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(6)), ofSeconds(1));

    var saga = after(ofSeconds(5), 0);
    assertThat(calls).containsExactly("payment", "refund");
    assertThat(saga.status()).isEqualTo(ABANDONED);
    assertThat(saga.note())
        .contains("the compensation of 'charge' has succeeded", "'charge' has succeeded during");
    assertThat(saga.steps().getFirst().status()).isEqualTo(StepStatus.COMPENSATED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void abandonedRefundOfALateStepReportsItsSuccess(boolean isDropped) {
    flow.step("charge", String.class, this::charge)
        .compensatedBy((it, paid) -> slowly(ofMinutes(20), "refund"))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(2));
    startAndCancel();
    assertThat(after(ofMinutes(25), 0).note()).contains("may still succeed");
    if (isDropped) {
      call(sim, it -> sagas.deadLetterQueue().drop("0"));
    }
    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(10)), ofSeconds(1));

    var saga = after(ofSeconds(5), 0);
    assertThat(saga.status()).isEqualTo(isDropped ? ABANDONED : PARKED);
    assertThat(saga.note())
        .contains(isDropped ? "compensation of 'charge' has succeeded" : "which succeeded");
  }

  @Test
  void abandonedRefundCountsAfterItsRetryWasRefused() {
    flow.step("charge", it -> {})
        .compensatedBy(
            (it, none) -> {
              if (!keys.add("first")) {
                throw new RejectedException("the refund exists");
              }
              slowly(ofMinutes(20), "refund");
            });
    flow.check("approved", it -> false);
    start(1);

    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(PARKED);
    assertThat(after(ofMinutes(6), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("refund");
  }

  @Test
  void abandonedSagaRecordsTheSuccess() {
    flow.step("charge", String.class, this::charge)
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(2))
        .asPivot();
    start(1);
    call(sim.runFor(ofMinutes(15)), it -> sagas.deadLetterQueue().drop("0"));

    var saga = after(ofMinutes(6), 0);
    assertThat(saga.status()).isEqualTo(ABANDONED);
    assertThat(saga.note()).contains("'charge' has succeeded");
    assertThat(saga.steps().getFirst().status()).isEqualTo(StepStatus.DONE);
  }

  @Test
  void resultThatCannotBeStoredParksItsSagaUntilItIsCalledAgain() {
    var payment =
        flow.step("charge", String.class, it -> keys.add("first") ? charge(it).repeat(9_999) : "id")
            .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(2))
            .asPivot();
    flow.step("ship", it -> calls.add("ship " + it.get(payment)));
    start(1);
    assertThat(after(ofMinutes(21), 0).note()).contains("its result cannot be stored");

    resume();

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(SagaStatus.COMPLETED);
    assertThat(calls).containsExactly("payment", "ship id");
  }

  @Test
  void successCountsAfterItsStepWasResumedAndRefused() {
    flow.step("reserve", it -> {}).asPivot();
    flow.step(
        "charge",
        it -> {
          if (!keys.add("first")) {
            throw new RejectedException("duplicate");
          }
          charge(it);
        });
    start(1);
    assertThat(after(ofMinutes(15), 0).status()).isEqualTo(PARKED);

    resume();

    assertThat(after(ofMinutes(6), 0).steps().getLast().status()).isEqualTo(StepStatus.DONE);
  }

  @Test
  void secondSuccessOfAStepWithoutAResultDoesNotBlockItsFailedRefund() {
    flow.step(
            "charge",
            it -> {
              if (keys.add("charge")) {
                charge(it);
              }
            })
        .compensatedBy(
            (it, none) -> {
              if (keys.add("refund")) {
                throw new RejectedException("closed");
              }
              calls.add("refund");
            });
    flow.check("approved", it -> false);
    start(1);
    assertThat(after(ofMinutes(21), 0).note()).contains("closed").doesNotContain("succeeded");

    resume();

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("payment", "refund");
  }

  @Test
  void resultThatARetryHasRevealedParksNothing() {
    flow.step("charge", String.class, it -> keys.add("first") ? charge(it) : "payment")
        .compensatedBy((it, paid) -> send(it, "refund " + paid.orElseThrow()));
    flow.check("approved", it -> false);
    start(1);
    assertThat(after(ofMinutes(21), 0).status()).isEqualTo(COMPENSATED);
    assertThat(calls).containsExactly("refund payment", "payment");
  }

  @Test
  void pivotWhoseRetryWasRefusedParksItsSaga() {
    flow.step(
            "charge",
            it -> {
              if (!keys.add("first")) {
                throw new RejectedException("duplicate");
              }
              charge(it);
            })
        .asPivot();
    start(1);
    var saga = after(ofMinutes(21), 0);
    assertThat(saga.status()).isEqualTo(PARKED);
    assertThat(saga.steps().getFirst().status()).isEqualTo(StepStatus.DONE);
    resume();
    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lateSuccessesOfParallelStepsAreAllRecorded(boolean isEvicted) {
    var both =
        SagaDefinition.named("both", 1)
            .deadline(ofSeconds(1))
            .together(
                Step.of("cards", "a").undoneBy("undo"), Step.of("cards", "b").undoneBy("undo"))
            .build();
    settings = "troupe.saga { shards = 1, max-finished = %d }".formatted(isEvicted ? 1 : 2);
    participants =
        it ->
            it.service(
                "cards",
                Integer.class,
                SagaService.blocking(
                    (step, minutes) ->
                        slowly(
                            ofMinutes(step.action().equals("undo") ? 0 : minutes), step.action())));
    flow.check("unused", it -> true);
    start(0);
    call(sim, it -> Transactions.get(it).sagas(Integer.class, both).start("slow", 20));
    call(
        sim.runFor(ofMinutes(15)),
        it -> Transactions.get(it).sagas(Integer.class, both).start("quick", 0));
    var saga =
        (Saga.Standing)
            call(
                sim.runFor(ofMinutes(6)),
                it ->
                    Transactions.get(it).sagas(Integer.class, both).run("slow", 20, ofSeconds(5)));
    assertThat(saga.steps()).map(Saga.StepStanding::status).containsOnly(StepStatus.DONE);
    assertThat(saga.status()).isEqualTo(PARKED);
    assertThat(saga.note()).contains("'a'", "'b'");
  }

  @Test
  void successIsNotCreditedToALaterSagaWithTheSameKey() {
    settings = SHORT_TTL;
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> {});
    startAndCancel();
    call(sim.runFor(ofMinutes(16)), it -> sagas.run("1", 1, ofSeconds(5)));
    call(sim, it -> sagas.start("0", 0));
    assertThat(after(ofMinutes(5), 0).status()).isEqualTo(RUNNING);
    assertThat(calls).containsExactly("payment");
    assertThat(deadLetters()).singleElement().matches(it -> it.id().startsWith("0/late-"));
  }

  @Test
  void successAfterTheKeyHasExpiredBecomesADeadLetterThatRunsNothing() {
    settings = SHORT_TTL;
    flow.step("reserve", it -> {}).compensatedBy((it, none) -> calls.add("release " + it.stepId()));
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> {});
    startAndCancel();
    call(sim.runFor(ofMinutes(16)), it -> sagas.run("1", 1, ofSeconds(5)));
    assertThat(call(sim, it -> sagas.find("0"))).isEqualTo(Optional.empty());
    SagaFlowTest.restartAfter(sim.runFor(ofMinutes(5)), ofSeconds(1));
    sim.runFor(ofSeconds(5));

    assertThat(call(sim, it -> sagas.deadLetterQueue().retryAll())).isEqualTo(1);

    var entry = deadLetters().getFirst();
    assertThat(entry.id()).startsWith("0/late-");
    assertThat(entry.reason()).contains("'charge' has succeeded after its saga had expired");
    var saga = (Saga.Standing) call(sim, it -> sagas.find(entry.id()).thenApply(Optional::get));
    assertThat(saga.facts().text("json")).isEqualTo("0");
    assertThat(saga.steps().getLast().results().text("json")).contains("payment");
    assertThat(calls).containsExactly("release order:0/1/reserve", "payment");
    assertThat(call(sim, it -> sagas.deadLetterQueue().drop(entry.id()))).isEqualTo(true);
    assertThat(deadLetters()).isEmpty();
  }

  @Test
  void otherCompensationsFinishBeforeTheSagaIsParked() {
    flow.step("invoice", it -> {}).compensatedBy((it, none) -> calls.add("void"));
    flow.step("reserve", it -> {}).compensatedBy((it, none) -> slowly(ofMinutes(10), "release"));
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> send(it, "refund"));
    startAndCancel();

    assertThat(after(ofMinutes(21), 0).status()).isEqualTo(SagaStatus.COMPENSATING);
    assertThat(after(ofMinutes(2), 0).status()).isEqualTo(PARKED);
    assertThat(calls).containsExactly("refund", "payment", "release", "void");
  }

  @Test
  void resumingAFailedCompensationDoesNotRefundAgain() {
    flow.step("reserve", it -> {})
        .compensatedBy(
            (it, none) -> {
              if (keys.add("first")) {
                throw new RejectedException("closed");
              }
            });
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> send(it, "refund"));
    startAndCancel();
    assertThat(after(ofMinutes(21), 0).note()).contains("closed", "'charge' has succeeded");

    resume();

    assertThat(after(ofSeconds(1), 0).status()).isEqualTo(PARKED);
    assertThat(calls).containsExactly("refund", "payment");
  }

  @Test
  void refusalWithoutAReasonDoesNotHideTheSuccess() {
    flow.step("charge", String.class, this::charge)
        .compensatedBy(
            (it, paid) -> {
              throw new RejectedException("");
            });
    startAndCancel();
    assertThat(after(ofMinutes(21), 0).note()).contains("'charge' has succeeded");
  }

  @Test
  void abandonedRefundIsNotReportedAsFailed() {
    flow.step("charge", String.class, this::charge)
        .compensatedBy((it, paid) -> slowly(ofMinutes(20), "refund"))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofMinutes(2));
    startAndCancel();
    assertThat(after(ofMinutes(25), 0).note()).contains("may still succeed");
  }

  @Test
  void abandonedSagaKeepsItsFailedCompensation() {
    flow.step("reserve", it -> {})
        .compensatedBy(
            (it, none) -> {
              throw new RejectedException("locked");
            });
    flow.step("charge", String.class, this::charge).compensatedBy((it, paid) -> {});
    startAndCancel();
    call(sim.runFor(ofMinutes(15)), it -> sagas.deadLetterQueue().drop("0"));
    assertThat(after(ofMinutes(6), 0).steps())
        .map(Saga.StepStanding::status)
        .containsExactly(StepStatus.COMPENSATION_FAILED, StepStatus.DONE);
  }
}
