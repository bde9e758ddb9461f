package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Intervention.Reply;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.SagaState.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a signal does to a saga. It is stored as the result of its wait, also if it comes
 * early. It does not count after the wait's timeout, unless that timeout can only park the saga.
 */
record Signals(SagaState state, Instant now) {

  Decision<Reply> decide(Intervention.Signal signal) {
    Progress saga = state.table().find(signal.id()).orElse(null);
    if (saga == null) {
      return only(
          state.table().get(signal.id()) instanceof Saga.Standing
              ? Verdict.EVICTED
              : Verdict.NO_SUCH_SAGA);
    } else if (saga.findStep(signal.step()).isEmpty()) {
      return only(Verdict.NO_SUCH_SIGNAL);
    } else if (isDuplicate(saga, signal)) {
      return only(Verdict.ACCEPTED);
    } else if (SignalIds.areEqual(saga.step(signal.step()).results(), signal.value())
        && !Rounds.isRepeated(saga.stepNames(), signal.step())
        && state.definition(saga).filter(Plan::hasReversal).isPresent()) {
      return only(Verdict.OTHER_VALUE);
    }
    Verdict verdict = verdictOnNewValue(saga, saga.step(signal.step()));
    if (verdict == Verdict.ACCEPTED
        && SagaSize.problemOfTotal(saga, signal.step(), signal.value()).isPresent()) {
      return only(Verdict.TOO_LARGE);
    }
    return verdict == Verdict.ACCEPTED
        ? new Decision<>(
            stored(saga, signal.step(), signal.value(), signal.fingerprint(), sentAt(saga, signal)),
            new Reply(verdict))
        : only(verdict);
  }

  /** No wait ends in a paused copy, so its signals count as if they had come at once. */
  private Instant sentAt(Progress saga, Intervention.Signal signal) {
    return state.environment().isPausedCopy()
        ? saga.step(signal.step()).since()
        : now.minus(signal.age());
  }

  /**
   * A repeated wait goes by the id alone. Any other takes one value, which an equal one confirms,
   * unless their senders have told them apart.
   */
  private static boolean isDuplicate(Progress saga, Intervention.Signal signal) {
    if (Rounds.isRepeated(saga.stepNames(), signal.step())) {
      return Rounds.hasReceived(saga, signal.step(), signal.fingerprint());
    }
    Facts stored = saga.step(signal.step()).results();
    return jsonOf(stored).equals(jsonOf(signal.value()))
        && !SignalIds.differ(stored, signal.value());
  }

  /** A value that an earlier release has stored does not mark its version. */
  static Optional<String> jsonOf(Facts value) {
    return value.find(LocalStep.JSON).map(String::stripTrailing);
  }

  Verdict verdictOnNewValue(Progress saga, StepProgress wait) {
    if (saga.turned() || saga.status().ended()) {
      return Verdict.TOO_LATE;
    } else if (wait.status() == StepStatus.DONE && !Rounds.mayWaitAgain(saga, wait.name())) {
      return Verdict.TOO_LATE;
    } else if (wait.results().has(LocalStep.JSON)
        || Rounds.keptValue(saga, wait.name()).isPresent()) {
      return Verdict.TOO_EARLY;
    } else if (!wait.failed() && !hasTimedOut(saga, wait)) {
      return Verdict.ACCEPTED;
    }
    return state
        .definition(saga)
        .map(it -> acceptsLateSignal(it, wait.name()) ? Verdict.ACCEPTED : Verdict.TOO_LATE)
        .orElse(wait.failed() ? Verdict.NEEDS_DEPLOY : Verdict.ACCEPTED);
  }

  /** After the pivot, a saga that needs a signal has no other way to go on. */
  private static boolean acceptsLateSignal(Plan plan, String wait) {
    return plan.place(wait) > 0 && plan.requiresSignal(wait);
  }

  /**
   * Returns the events that store an accepted signal with the time of its call, and their
   * consequences.
   */
  List<Saga.Event> stored(Progress saga, String wait, Facts value, long fingerprint, Instant sent) {
    var events = new ArrayList<Saga.Event>();
    Rounds.received(saga, wait, fingerprint, now).ifPresent(events::add);
    StepStatus status = saga.step(wait).status();
    events.add(
        status == StepStatus.DONE
            ? Rounds.keep(saga, wait, value, sent)
            : new Saga.StepDone(saga.id(), wait, value, sent));
    if (status == StepStatus.REFUSED && !StopNotes.isStopped(saga)) {
      events.add(new Saga.SagaResumed(saga.id(), "the " + LocalStep.label(wait), List.of(), now));
    }
    return state.followed(events, saga, now);
  }

  /** Returns the events of a deadline whose timer has not been handled yet. */
  List<Saga.Event> passedDeadline(RequestKey id) {
    boolean hasPassed =
        state
            .table()
            .find(id)
            .flatMap(Progress::deadline)
            .filter(it -> !now.isBefore(it))
            .isPresent();
    return hasPassed ? state.deadline(id, now) : List.of();
  }

  /** Returns the events of a wait whose timer has not been handled yet. */
  List<Saga.Event> passedTimeout(RequestKey id) {
    return state.table().awaited(id).stream()
        .flatMap(it -> state.table().asked(it).stream())
        .filter(it -> hasTimedOut(it.saga(), it.step()))
        .filter(
            wait ->
                state
                    .definition(wait.saga())
                    .filter(it -> !acceptsLateSignal(it, wait.name()))
                    .isPresent())
        .flatMap(it -> state.endOfWait(it, now).stream())
        .toList();
  }

  /** In a parked saga, the end of a wait can be known before the wait has begun. */
  private boolean hasTimedOut(Progress saga, StepProgress wait) {
    Optional<Instant> end =
        wait.status() != StepStatus.PENDING
            ? wait.waitsUntil()
            : StepNames.find(LocalStep.TIME + wait.name(), saga.stepNames())
                .flatMap(it -> LocalStep.Wait.instantIn(saga.step(it).results()));
    return end.filter(it -> !now.isBefore(it)).isPresent() && !state.environment().isPausedCopy();
  }

  /**
   * The instant at which a wait ends is computed only when the saga reaches it. Returns the events
   * that take back a signal which arrived before that, but after the instant.
   */
  List<Saga.Event> afterComputedTime(Progress saga, Saga.Event event) {
    if (!(event instanceof Saga.StepDone time)
        || !time.step().startsWith(LocalStep.TIME + LocalStep.SIGNAL)
        || saga.turned()) {
      return List.of();
    }
    int next = saga.stepNames().indexOf(time.step()) + 1;
    return LocalStep.Wait.instantIn(time.results())
        .map(end -> takenBackIfLate(saga, saga.steps().get(next), end))
        .orElse(List.of());
  }

  /** Returns the same for a signal that was stored while no node had the saga's version. */
  List<Saga.Event> afterDeploy(Progress saga) {
    return saga.steps().reversed().stream()
        .filter(it -> it.request().isPresent() && !saga.turned())
        .findFirst()
        .flatMap(
            last ->
                last.request()
                    .flatMap(Request::waitsUntil)
                    .map(end -> takenBackIfLate(saga, last, end)))
        .orElse(List.of());
  }

  private List<Saga.Event> takenBackIfLate(Progress saga, StepProgress wait, Instant end) {
    Optional<Plan> plan = state.definition(saga).filter(it -> !acceptsLateSignal(it, wait.name()));
    if (plan.isEmpty() || !wait.results().has(LocalStep.JSON) || wait.since().isBefore(end)) {
      return List.of();
    }
    var emptied = new Saga.StepDone(saga.id(), wait.name(), Facts.NONE, now);
    if (plan.get().requiresSignal(wait.name())) {
      String reason = "it was sent at %s, but was due by %s".formatted(wait.since(), end);
      return List.of(emptied, new Saga.StepRefused(saga.id(), wait.name(), reason, now));
    }
    return Rounds.mayWaitAgain(saga, wait.name())
        ? List.of(Rounds.keep(saga, wait.name(), wait.results(), wait.since()), emptied)
        : List.of(emptied);
  }

  private static Decision<Reply> only(Verdict verdict) {
    return Decision.of(new Reply(verdict));
  }
}
