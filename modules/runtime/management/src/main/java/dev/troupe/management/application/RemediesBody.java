package dev.troupe.management.application;

import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Remedies;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StepStanding;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepStatus;
import java.util.List;

/**
 * The {@link Remedies} of a saga, with the names that the routes take.
 *
 * @param caveat why they are only presumed; empty if they are certain
 */
record RemediesBody(
    boolean stop,
    boolean cancel,
    boolean resume,
    boolean abandon,
    List<String> signals,
    List<String> settleDone,
    List<String> settleUndone,
    String caveat) {

  static RemediesBody of(Remedies it) {
    return of(it, "");
  }

  private static RemediesBody of(Remedies it, String caveat) {
    return new RemediesBody(
        it.stop(),
        it.cancel(),
        it.resume(),
        it.abandon(),
        it.signals().stream().map(step -> step.substring(LocalStep.SIGNAL.length())).toList(),
        it.done().stream().map(LocalStep::label).toList(),
        it.undone().stream().map(LocalStep::label).toList(),
        caveat);
  }

  /** The low-level orchestrator has only two commands. */
  static RemediesBody ofLowLevel(Standing saga) {
    boolean isParked = saga.status() == SagaStatus.PARKED;
    return of(
        new Remedies(false, false, isParked, isParked, List.of(), List.of(), List.of(), false));
  }

  /** Returns those commands of version 0.5 that fit the saga's status. */
  static RemediesBody presumed(Standing saga, String cause) {
    boolean isParked = saga.status() == SagaStatus.PARKED;
    boolean isRunning = saga.status() == SagaStatus.RUNNING;
    List<String> waits =
        saga.steps().stream()
            .filter(it -> isRunning && it.status() == StepStatus.DOING)
            .map(StepStanding::name)
            .filter(it -> it.startsWith(LocalStep.SIGNAL))
            .toList();
    return of(
        new Remedies(false, isRunning, isParked, isParked, waits, List.of(), List.of(), false),
        "Its commands are presumed from its state, and leave out stop and settle: " + cause);
  }
}
