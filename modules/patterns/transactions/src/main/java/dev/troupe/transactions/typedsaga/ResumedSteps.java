package dev.troupe.transactions.typedsaga;

import dev.troupe.core.calendar.LateRetries;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the steps that resuming a saga would call again, and checks their age. */
final class ResumedSteps {
  private static final Set<StepStatus> ACTIONS =
      EnumSet.of(StepStatus.DOING, StepStatus.REFUSED, StepStatus.UNKNOWN);
  private static final Set<StepStatus> COMPENSATIONS =
      EnumSet.of(StepStatus.COMPENSATING, StepStatus.COMPENSATION_FAILED);

  private ResumedSteps() {}

  static void check(Saga.Standing saga, LateRetries retries, Optional<Instant> longKeysSince) {
    if (saga.status() != SagaStatus.PARKED) {
      return;
    }
    boolean isBackward =
        saga.steps().stream()
            .map(StepStanding::status)
            .anyMatch(it -> COMPENSATIONS.contains(it) || it == StepStatus.COMPENSATED);
    Set<StepStatus> repeated = isBackward ? COMPENSATIONS : ACTIONS;
    for (StepStanding step : saga.steps()) {
      if (repeated.contains(step.status()) && !step.participant().equals(LocalStep.WAITS)) {
        var earlier =
            saga.steps().stream()
                .takeWhile(it -> isBackward || !it.equals(step))
                .filter(it -> !repeated.contains(it.status()));
        retries.check(
            "the %s '%s' of the saga %s"
                .formatted(
                    isBackward ? "compensation of" : "step",
                    LocalStep.label(step.name()),
                    saga.id().client()),
            began(saga, step, earlier),
            longKeysSince);
      }
    }
  }

  /**
   * A step stores only its latest attempt. It began when the steps before it had ended, or with its
   * round, which is the time of the pending steps.
   */
  private static Instant began(
      Saga.Standing saga, StepStanding step, Stream<StepStanding> earlier) {
    return Stream.concat(
            earlier, saga.steps().stream().filter(it -> it.status() == StepStatus.PENDING))
        .map(StepStanding::since)
        .filter(it -> !it.isAfter(step.since()))
        .max(Comparator.naturalOrder())
        .orElse(saga.started());
  }
}
