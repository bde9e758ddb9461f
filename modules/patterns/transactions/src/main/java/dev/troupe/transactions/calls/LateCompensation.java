package dev.troupe.transactions.calls;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepCalls.Invocation;
import dev.troupe.transactions.saga.StepStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Compensates a step again whose abandoned call has succeeded, because the saga's own compensation
 * may have come first and found nothing. The saga may have finished, so this is not persisted.
 */
record LateCompensation(
    ActorSystem<?> system,
    StepRunners runners,
    Function<RequestKey, CompletionStage<Optional<Saga.Standing>>> findSaga) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  void ifNeeded(Invocation step, Facts result) {
    if (step.isCompensation() || step.step().undo().isEmpty()) {
      return;
    }
    findSaga
        .apply(step.saga().id())
        .whenComplete(
            (saga, failure) -> {
              if (failure == null && (saga.isEmpty() || !mayLackResult(saga.get(), step))) {
                return;
              } else if (failure == null && isUndone(saga.get(), step)) {
                compensate(step, result, 1);
              } else {
                Actors.schedule(system, POLL_INTERVAL, () -> ifNeeded(step, result));
              }
            });
  }

  private static boolean mayLackResult(Saga.Standing saga, Invocation step) {
    return !List.of(SagaStatus.COMPLETED, SagaStatus.ABANDONED).contains(saga.status())
        && !has(saga, step, StepStatus.DONE);
  }

  private static boolean isUndone(Saga.Standing saga, Invocation step) {
    return saga.status() == SagaStatus.COMPENSATED || has(saga, step, StepStatus.COMPENSATED);
  }

  private static boolean has(Saga.Standing saga, Invocation step, StepStatus status) {
    return saga.steps().stream()
        .anyMatch(it -> it.name().equals(step.step().name()) && it.status() == status);
  }

  private void compensate(Invocation step, Facts result, int attempt) {
    Invocation undo = step.compensation(result, attempt);
    var trace = Troupe.get(system).node().trace();
    StepRunners.observe(
        runners.call(undo),
        outcome -> {
          if (outcome.kind() == CallOutcome.Kind.DONE) {
            trace.emit("late-step-compensated", "step", step.stepId());
          } else if (outcome.kind() == CallOutcome.Kind.FAILED
              && attempt < undo.policy().maxAttempts()) {
            Actors.schedule(
                system,
                undo.policy().delay(attempt, 0.5),
                () -> compensate(step, result, attempt + 1));
          } else if (outcome.kind() != CallOutcome.Kind.OPEN) {
            trace.emit(
                "late-step-not-compensated", "step", step.stepId(), "reason", outcome.reason());
          }
        });
  }
}
