package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Intervention.Reply;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.SagaState.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides the commands that change the course of a saga. Every state has an exit: an operator can
 * stop any unfinished saga, which parks it, and can then settle steps by hand, and resume or
 * abandon it.
 */
record Interventions(SagaState state, AttemptRows attempts, Instant now) {

  Decision<Reply> decide(Intervention command) {
    Optional<Progress> saga = state.table().find(command.id());
    return switch (command) {
      case Intervention.RecordSuccess it ->
          new LateSuccesses(state, now).decide(it.id(), it.success());
      case Intervention.Signal it -> new Signals(state, now).decide(it);
      case Intervention it when saga.isEmpty() -> only(withoutSteps(it));
      case Intervention.Cancel it -> cancel(saga.get(), it.reason());
      case Intervention.Stop it -> stop(saga.get(), it);
      case Intervention.Settle it -> settle(saga.get(), it);
    };
  }

  private Verdict withoutSteps(Intervention command) {
    return switch (state.table().get(command.id())) {
      case Saga.NoSuchSaga it -> Verdict.NO_SUCH_SAGA;
      case Saga.Standing it ->
          acceptedIf(
              command instanceof Intervention.Cancel && it.status() == SagaStatus.COMPENSATED);
    };
  }

  private Decision<Reply> cancel(Progress saga, String reason) {
    if (saga.turned() || saga.status().ended()) {
      return only(acceptedIf(saga.turned() && !hasFailedToCompensate(saga)));
    }
    Optional<Plan> plan = state.definition(saga);
    var turned = new Saga.SagaTurned(saga.id(), Saga.cut("cancelled: " + reason), now);
    if (plan.isEmpty()) {
      // One that has not begun has nothing to compensate.
      return saga.steps().stream().allMatch(it -> it.request().isEmpty())
          ? accept(List.of(turned, new Saga.SagaEnded(saga.id(), SagaStatus.COMPENSATED, now)))
          : only(Verdict.NEEDS_DEPLOY);
    }
    if (hasReached(saga, plan.get(), 0)) {
      return only(Verdict.TOO_LATE);
    }
    if (saga.isActive()) {
      return accept(state.followed(turned, saga, now));
    }
    String note =
        StopNotes.isStopped(saga)
            ? StopNotes.keepingMark(saga, turned.reason())
            : Saga.cut("%s (was: %s)".formatted(turned.reason(), saga.note()));
    return accept(List.of(turned, new Saga.SagaParked(saga.id(), note, now)));
  }

  /** A saga that only awaits the outcome of a step has not failed to, even if it is parked. */
  private static boolean hasFailedToCompensate(Progress saga) {
    return saga.status() == SagaStatus.ABANDONED
        || (saga.status() == SagaStatus.PARKED
            && !StopNotes.isStopped(saga)
            && saga.steps().stream()
                .anyMatch(it -> it.status() == StepStatus.COMPENSATION_FAILED || it.isLate()));
  }

  /** Returns whether a step was requested at this {@linkplain Plan#place place} or later. */
  private static boolean hasReached(Progress saga, Plan plan, int place) {
    // A new round has no requests yet.
    return saga.steps().stream()
        .filter(
            it ->
                it.request().isPresent()
                    || (it.name().startsWith(LocalStep.REPEAT) && StepNames.round(it.name()) > 1))
        .anyMatch(it -> plan.place(it.name()) >= place);
  }

  private Decision<Reply> stop(Progress saga, Intervention.Stop command) {
    if (!mayStop(saga)) {
      return only(acceptedIf(saga.status() == SagaStatus.PARKED));
    }
    String was = state.table().setbacks().explained(saga).note();
    return accept(List.of(new Saga.SagaParked(saga.id(), StopNotes.of(command, was), now)));
  }

  private static boolean mayStop(Progress saga) {
    return !saga.status().ended() && !StopNotes.isStopped(saga);
  }

  /**
   * The saga stays parked, so that an operator can settle several steps before anything is sent.
   */
  private Decision<Reply> settle(Progress saga, Intervention.Settle command) {
    Verdict verdict = verdictOnSettling(saga, command.step(), command.isDone());
    if (verdict != Verdict.ACCEPTED) {
      return only(verdict);
    }
    Step step = state.definition(saga).orElseThrow().step(command.step());
    if (command.isDone()
        && step.action().request() instanceof LocalStep it
        && it.result() != Void.class
        && !command.result().has(LocalStep.JSON)) {
      return only(Verdict.NEEDS_RESULT);
    } else if (state.sizes().checked(saga, step.name(), CallOutcome.done(command.result())).kind()
        == CallOutcome.Kind.UNSTORABLE) {
      return only(Verdict.TOO_LARGE);
    }
    String note = StopNotes.of(command);
    var events =
        new ArrayList<Event>(
            command.isDone()
                ? List.of(new Saga.StepDone(saga.id(), step.name(), command.result(), now))
                : undone(saga, step, note));
    events.add(new Saga.SagaParked(saga.id(), note, now));
    return accept(events);
  }

  private List<Event> undone(Progress saga, Step step, String note) {
    StepProgress progress = saga.step(step.name());
    var refused = new Saga.StepRefused(saga.id(), step.name(), note, now);
    var compensated = new Saga.CompensationDone(saga.id(), step.name(), now);
    if (!saga.turned()) {
      boolean wasDone = progress.status() == StepStatus.DONE && step.undo().isPresent();
      return List.of(new Saga.SagaTurned(saga.id(), note, now), wasDone ? compensated : refused);
    } else if (step.undo().isEmpty() || progress.status() == StepStatus.DOING) {
      return List.of(refused);
    } else if (progress.isLate() || progress.isLateWhileCompensating()) {
      // A compensation alone leaves a late success in doubt.
      return List.of(new Saga.StepUnknown(saga.id(), step.name(), note, false, now), compensated);
    }
    return List.of(compensated);
  }

  private Verdict verdictOnSettling(Progress saga, String name, boolean isDone) {
    Optional<Plan> plan = state.definition(saga);
    if (saga.status() != SagaStatus.PARKED) {
      return saga.isActive() ? Verdict.NOT_PARKED : Verdict.TOO_LATE;
    } else if (plan.isEmpty()) {
      return Verdict.NEEDS_DEPLOY;
    }
    return saga.findStep(name)
        .map(it -> verdictOnSettling(saga, plan.get(), it, isDone))
        .orElse(Verdict.CANNOT_SETTLE);
  }

  private Verdict verdictOnSettling(Progress saga, Plan plan, StepProgress step, boolean isDone) {
    if (Rounds.isKeptSignal(step)
        || !(isDone ? mayBeDone(saga, plan, step) : mayBeUndone(saga, plan, step))) {
      return Verdict.CANNOT_SETTLE;
    }
    boolean isOpen =
        step.request()
            .flatMap(it -> attempts.find(saga.id(), it.key()))
            .filter(Attempt::isOpen)
            .isPresent();
    return isOpen ? Verdict.ATTEMPT_OPEN : Verdict.ACCEPTED;
  }

  /** A wait needs its signal, and a condition, a time or a list can only be computed. */
  private boolean mayBeDone(Progress saga, Plan plan, StepProgress step) {
    boolean isWork =
        switch (plan.step(step.name()).action().request()) {
          case LocalStep.Wait it -> false;
          case LocalStep.Call it -> !it.isCondition();
          default -> true;
        };
    return isWork && (isUnsettled(saga, step) || mayBeRetried(saga, plan, step));
  }

  private static boolean mayBeUndone(Progress saga, Plan plan, StepProgress step) {
    if (isUnsettled(saga, step) || step.isLate()) {
      return plan.place(step.name()) <= 0;
    } else if (plan.place(step.name()) == 0) {
      return step.status() == StepStatus.DONE && !hasReached(saga, plan, 1);
    }
    return (saga.turned() || !hasReached(saga, plan, 0))
        && plan.step(step.name()).undo().isPresent()
        && switch (step.status()) {
          case DONE -> !step.results().equals(LocalStep.SKIPPED);
          case UNKNOWN, COMPENSATING, COMPENSATION_FAILED -> true;
          case PENDING, DOING, REFUSED, COMPENSATED -> false;
        };
  }

  private static boolean isUnsettled(Progress saga, StepProgress step) {
    return step.status() == StepStatus.DOING || (!saga.turned() && step.failed());
  }

  /** A request whose key no longer lives may have been followed by a compensation. */
  private boolean mayBeRetried(Progress saga, Plan plan, StepProgress step) {
    return step.keyLives() && state.doubts(plan).isUndecided(saga, step);
  }

  Decision<OperatorReply> resume(Saga.Resume command) {
    return ifDeadLetter(
        command.id(),
        saga ->
            state
                .definition(saga)
                .map(
                    it ->
                        new Decision<OperatorReply>(
                            resumed(saga, it, command.by()), new Saga.Accepted(saga.id())))
                .orElse(
                    Decision.of(
                        new Saga.NotRegistered(saga.id(), saga.definition(), saga.version()))));
  }

  private List<Event> resumed(Progress saga, Plan plan, String by) {
    List<String> again =
        saga.steps().stream()
            .filter(
                it ->
                    mayBeRetried(saga, plan, it)
                        || (saga.turned()
                            ? it.status() == StepStatus.COMPENSATION_FAILED
                            : it.failed() && plan.place(it.name()) >= 0))
            .map(StepProgress::name)
            .toList();
    var events = new ArrayList<Event>(List.of(new Saga.SagaResumed(saga.id(), by, again, now)));
    if (state.environment().hasLevel5()) {
      again.forEach(it -> events.addAll(Rounds.deliverKeptValue(saga, it, now)));
    }
    return state.followed(events, saga, now);
  }

  Decision<OperatorReply> abandon(Saga.Abandon command) {
    var event = new Saga.SagaAbandoned(command.id(), command.by(), command.reason(), now);
    return ifDeadLetter(
        command.id(), saga -> new Decision<>(List.of(event), new Saga.Accepted(saga.id())));
  }

  private Decision<OperatorReply> ifDeadLetter(
      RequestKey id, Function<Progress, Decision<OperatorReply>> decide) {
    Optional<Progress> saga = state.table().find(id);
    if (saga.isEmpty()) {
      return Decision.of(new Saga.NoSuchSaga(id));
    }
    return state.table().setbacks().isDeadLetter(id)
        ? decide.apply(saga.get())
        : Decision.of(new Saga.NotParked(id, saga.get().status()));
  }

  /** Returns the commands that would change a saga now, by the same rules that decide them. */
  Remedies remedies(RequestKey id) {
    return state.table().find(id).map(this::remedies).orElse(Remedies.NONE);
  }

  private Remedies remedies(Progress saga) {
    var signals = new Signals(state, now);
    Optional<Plan> parked =
        state.definition(saga).filter(any -> saga.status() == SagaStatus.PARKED);
    return new Remedies(
        mayStop(saga),
        !cancel(saga, "").events().isEmpty(),
        parked.filter(it -> wouldContinue(saga, it)).isPresent(),
        state.table().setbacks().isDeadLetter(saga.id()),
        steps(
            saga,
            it ->
                it.name().startsWith(LocalStep.SIGNAL)
                    && signals.verdictOnNewValue(saga, it) == Verdict.ACCEPTED),
        steps(
            saga,
            it ->
                parked.isPresent()
                    && verdictOnSettling(saga, parked.get(), it, true) == Verdict.ACCEPTED),
        steps(
            saga,
            it ->
                parked.isPresent()
                    && verdictOnSettling(saga, parked.get(), it, false) == Verdict.ACCEPTED),
        state.definition(saga).filter(Plan::hasReversal).isPresent());
  }

  /** Returns false if resuming would park the saga again without calling anything. */
  private boolean wouldContinue(Progress saga, Plan plan) {
    return switch (resumed(saga, plan, "").getLast()) {
      case Saga.SagaParked it -> false;
      case Saga.StepDecided it
          when saga.findStep(it.step()).filter(StepProgress::failed).isPresent() ->
          it.request().waitsUntil().map(now::isBefore).orElse(true);
      default -> true;
    };
  }

  private static List<String> steps(Progress saga, Predicate<StepProgress> which) {
    return saga.steps().stream().filter(which).map(StepProgress::name).toList();
  }

  private static Decision<Reply> accept(List<Event> events) {
    return new Decision<>(events, new Reply(Verdict.ACCEPTED));
  }

  private static Verdict acceptedIf(boolean hasTakenEffect) {
    return hasTakenEffect ? Verdict.ACCEPTED : Verdict.TOO_LATE;
  }

  private static Decision<Reply> only(Verdict verdict) {
    return Decision.of(new Reply(verdict));
  }
}
