package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Intervention.Reply;
import dev.troupe.transactions.saga.Intervention.Verdict;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.SagaState.Decision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a {@link LateSuccess} does to its saga. A saga that can still use the result
 * continues with it.
 *
 * <p>A saga that was compensated without the result is parked once its other compensations have
 * ended, even if it had finished. Only the provider knows whether the refund came before the charge
 * or after it. A second refund with the same key might be ignored, and one with a new key might pay
 * twice. So resuming parks it again, until an operator has settled the step.
 *
 * <p>A saga that has expired, or whose version was removed, cannot be reopened. The success then
 * becomes a dead letter of its own.
 */
record LateSuccesses(SagaState state, Instant now) {
  /**
   * Stands for the result of a step that has none, so that the success is recognized as recorded.
   */
  private static final Facts SUCCEEDED = Facts.of("succeeded", "true");

  Decision<Reply> decide(RequestKey id, LateSuccess sent) {
    LateSuccess success = sent.storableIn(state.table().find(id), state.sizes());
    if (!id.equals(success.saga())) {
      return deadLetter(id, success);
    }
    if (!(state.table().get(id) instanceof Saga.Standing saga)
        || !success.belongsTo(saga)
        || (saga.status() == SagaStatus.ABANDONED && state.table().find(id).isEmpty())) {
      return Decision.of(new Reply(Verdict.NO_SUCH_SAGA));
    }
    if (saga.status() == SagaStatus.COMPLETED) {
      return Decision.of(new Reply(Verdict.TOO_LATE));
    }
    if (state.table().asked(success.request()).isPresent()) {
      return accept(awaited(success));
    }
    Optional<Progress> resident = state.table().find(id);
    if (resident.filter(it -> Rounds.hasPassed(it, success.step())).isPresent()) {
      return accept(List.of());
    }
    if (resident.isPresent() && isCompensation(success, resident.get())) {
      return accept(compensated(success, saga, resident.get()));
    }
    if (resident.stream()
        .flatMap(it -> it.steps().stream())
        .anyMatch(it -> it.name().equals(success.step()) && !it.lacksSuccess())) {
      return accept(List.of());
    }
    return (resident.isPresent() ? state.definition(resident.get()) : state.definition(saga))
        .filter(it -> it.steps().contains(success.step()))
        .map(it -> accept(events(success, saga, it)))
        .orElseGet(
            () ->
                Decision.of(
                    new Reply(
                        saga.status().ended() ? Verdict.NO_SUCH_SAGA : Verdict.NEEDS_DEPLOY)));
  }

  private boolean isCompensation(LateSuccess success, Progress saga) {
    return state
        .definition(saga)
        .filter(it -> it.steps().contains(success.step()))
        .map(it -> it.step(success.step()))
        .filter(it -> !it.action().what().equals(success.action()))
        .flatMap(Step::undo)
        .filter(it -> it.what().equals(success.action()))
        .isPresent();
  }

  /** Records the success of a compensation that the saga no longer awaits, if that is news. */
  private List<Event> compensated(LateSuccess success, Saga.Standing saga, Progress resident) {
    StepProgress step = resident.step(success.step());
    var done = new Saga.CompensationDone(saga.id(), step.name(), now);
    Progress after = resident.apply(done);
    var events = new ArrayList<Event>();
    if (step.isLate() && step.note().equals(after.step(step.name()).note())) {
      return events;
    } else if (saga.status() == SagaStatus.ABANDONED && step.status() != StepStatus.COMPENSATED) {
      events.addAll(restore(success, saga, state.definition(resident).orElseThrow()));
      events.add(done);
      events.add(abandonedAgain(saga, "the compensation of '%s'".formatted(step.name())));
    } else if (step.isLate() || step.status() == StepStatus.COMPENSATION_FAILED) {
      events.add(done);
      events.addAll(resident.status() == SagaStatus.PARKED ? reconsider(after) : List.of());
    }
    return events;
  }

  private Event abandonedAgain(Saga.Standing saga, String succeeded) {
    String reason = succeeded + " has succeeded after the saga was abandoned";
    return new Saga.SagaAbandoned(saga.id(), "Troupe", reason, now);
  }

  private static Decision<Reply> accept(List<Event> events) {
    return new Decision<>(events, new Reply(Verdict.ACCEPTED));
  }

  /** The saga still awaits this request, of a step or of a compensation. */
  private List<Event> awaited(LateSuccess success) {
    PendingRequest asked = state.table().asked(success.request()).orElseThrow();
    return isUnstorable(success)
        ? parkedForItsResult(success)
        : state.followed(asked.done(success.result(), now), asked.saga(), now);
  }

  private static boolean isUnstorable(LateSuccess success) {
    return success.outcome().kind() == CallOutcome.Kind.UNSTORABLE;
  }

  private List<Event> parkedForItsResult(LateSuccess success) {
    return List.of(new Saga.SagaParked(success.saga(), success.outcome().reason(), now));
  }

  /** Parks a saga that has only late results, and so runs nothing if it is resumed. */
  private Decision<Reply> deadLetter(RequestKey id, LateSuccess success) {
    String name = id.client().split(":", 2)[0];
    Optional<SagaDefinition> definition = state.definitionWithStep(name, success.step());
    String declared = definition.isPresent() ? success.step() : StepNames.declared(success.step());
    if (state
        .definitionWithStep(name, declared)
        .map(it -> Plan.of(it).step(declared))
        .filter(it -> it.leavesNothing() || !it.action().what().equals(success.action()))
        .isPresent()) {
      return Decision.of(new Reply(Verdict.TOO_LATE));
    }
    var results = new LinkedHashMap<String, Facts>();
    state.table().find(id).filter(it -> !it.status().ended()).stream()
        .flatMap(it -> it.steps().stream())
        .filter(StepProgress::isLate)
        .forEach(it -> results.put(it.name(), it.results()));
    results.put(success.step(), success.result());
    var steps = new LinkedHashSet<>(definition.map(SagaDefinition::steps).orElse(List.of()));
    steps.addAll(results.keySet());
    int version = definition.map(SagaDefinition::version).orElse(0);
    var started =
        new Saga.SagaStarted(
            id, name, version, success.data(), List.copyOf(steps), Optional.empty(), now);
    var events = new ArrayList<Event>(List.of(started, new Saga.SagaTurned(id, "late", now)));
    results.forEach(
        (step, result) -> {
          events.add(new Saga.StepUnknown(id, step, StepProgress.SAGA_IS_GONE, false, now));
          events.add(new Saga.StepDone(id, step, result, now));
        });
    events.add(new Saga.SagaParked(id, reasonOfDeadLetter(results.keySet()), now));
    return accept(events);
  }

  private List<Event> events(LateSuccess success, Saga.Standing saga, Plan definition) {
    Step step = definition.step(success.step());
    Optional<Progress> resident = state.table().find(saga.id());
    if (!step.action().what().equals(success.action())) {
      return List.of();
    }
    if (!saga.status().ended()
        && resident
            .filter(it -> !it.turned() || it.step(step.name()).status() == StepStatus.DOING)
            .isPresent()) {
      if (success.startedMillis() == StartTime.UNKNOWN) {
        return List.of(); // The key may have expired, and belong to a later saga now.
      }
      var done = new Saga.StepDone(saga.id(), step.name(), success.result(), now);
      return isUnstorable(success)
          ? parkedForItsResult(success)
          : state.followed(done, resident.get(), now);
    }
    if (step.leavesNothing()) {
      return List.of();
    }
    var events =
        new ArrayList<Event>(
            saga.status().ended() ? restore(success, saga, definition) : List.of());
    Facts result = success.result().equals(Facts.NONE) ? SUCCEEDED : success.result();
    var done = new Saga.StepDone(saga.id(), step.name(), result, now);
    if (saga.status() == SagaStatus.ABANDONED) {
      events.add(done);
      events.add(abandonedAgain(saga, "'%s'".formatted(step.name())));
      return List.copyOf(events);
    }
    Progress before = resident.orElseGet(() -> Progress.of((Saga.SagaStarted) events.getFirst()));
    for (Event event : events) {
      before = before.apply(event);
    }
    events.addAll(state.followed(done, before, now));
    if (before.status() == SagaStatus.PARKED && before.apply(done).step(step.name()).isLate()) {
      events.addAll(reconsider(before.apply(done)));
    }
    return List.copyOf(events);
  }

  /**
   * Updates the reason of a parked saga, or continues it if the late step was its only obstacle.
   */
  private List<Event> reconsider(Progress saga) {
    if (StopNotes.isStopped(saga)) {
      String late = reason(saga, "");
      return late.isEmpty() ? List.of() : List.of(new Saga.SagaParked(saga.id(), late, now));
    }
    return saga.inFlight().isEmpty()
        ? state.followed(new Saga.SagaTurned(saga.id(), saga.note(), now), saga, now)
        : List.of(new Saga.SagaParked(saga.id(), reason(saga, saga.note()), now));
  }

  /**
   * Returns the events that bring a finished saga back as it was. Even one that is still here needs
   * them, because a replay with a lower {@code max-finished} evicts it.
   */
  private List<Event> restore(LateSuccess success, Saga.Standing saga, Plan definition) {
    List<String> steps = definition.steps();
    Optional<Progress> resident = state.table().find(saga.id());
    Facts data =
        resident.isPresent() || state.hadOtherData(saga.id(), success.data())
            ? saga.facts()
            : success.data();
    var events = new ArrayList<Event>();
    events.add(
        new Saga.SagaStarted(
            saga.id(),
            saga.definition(),
            saga.version(),
            data,
            steps,
            saga.deadline().filter(any -> saga.pastDeadline()), // One that it has met is void.
            saga.started()));
    resident.stream()
        .flatMap(it -> it.steps().stream())
        .filter(Rounds::isKeptSignal)
        .forEach(
            it -> events.add(new Saga.StepDone(saga.id(), it.name(), it.results(), it.since())));
    events.add(new Saga.SagaTurned(saga.id(), saga.note(), saga.since()));
    if (saga.pastDeadline()) {
      events.add(new Saga.DeadlinePassed(saga.id(), saga.since()));
    }
    for (String name : steps) {
      StepProgress step =
          resident.map(it -> it.step(name)).orElseGet(() -> presumed(name, success, definition));
      if (step.status() == StepStatus.REFUSED) {
        events.add(new Saga.StepRefused(saga.id(), name, step.note(), step.since()));
      } else if (step.lacksSuccess()) {
        events.add(new Saga.StepUnknown(saga.id(), name, step.note(), false, step.since()));
      } else if (step.status() != StepStatus.PENDING) {
        events.add(new Saga.StepDone(saga.id(), name, step.results(), step.since()));
      }
      if (step.status() == StepStatus.COMPENSATED) {
        events.add(new Saga.CompensationDone(saga.id(), name, step.since()));
      } else if (step.status() == StepStatus.COMPENSATION_FAILED) {
        events.add(
            new Saga.CompensationFailed(
                saga.id(), name, step.note(), step.keyLives(), step.since()));
      }
    }
    return events;
  }

  /**
   * Returns a step of an evicted saga. The earlier stages had succeeded, and of a parallel step
   * nothing is known.
   */
  private StepProgress presumed(String name, LateSuccess success, Plan definition) {
    int stage = definition.place(name) - definition.place(success.step());
    if (stage > 0) {
      return StepProgress.pending(name, now);
    }
    Facts result =
        success.earlierResults().stream()
            .skip(definition.steps().indexOf(name))
            .findFirst()
            .orElse(Facts.NONE);
    // A compensated saga's pivot was refused.
    StepStatus failed =
        definition.step(name).leavesNothing() ? StepStatus.UNKNOWN : StepStatus.REFUSED;
    StepStatus uncompensated = stage < 0 ? StepStatus.DONE : failed;
    return new StepProgress(
        name,
        definition.step(name).undo().isPresent() ? StepStatus.COMPENSATED : uncompensated,
        Optional.empty(),
        0,
        false,
        result,
        stage < 0 ? "" : "its outcome was evicted",
        now,
        false);
  }

  /**
   * Returns the reason for parking a saga, with its late successes.
   *
   * @param otherCause empty if they are the only cause
   */
  static String reason(Progress saga, String otherCause) {
    List<StepProgress> late = saga.steps().stream().filter(StepProgress::isLate).toList();
    if (late.isEmpty()) {
      return otherCause;
    }
    List<String> names = late.stream().map(StepProgress::name).toList();
    if (late.getFirst().note().equals(StepProgress.SAGA_IS_GONE)) {
      return names.getFirst().startsWith(LocalStep.SIGNAL)
          ? UnusedSignals.reason(names.getFirst(), late.getFirst().results())
          : reasonOfDeadLetter(names);
    }
    String remedy =
        "If the effect remains, undo it by hand. Then settle the step as undone, and resume";
    return Saga.cut(
        "%s after the saga had given up%s. %s"
            .formatted(
                haveSucceeded(names),
                late.size() == 1 ? ": " + late.getFirst().note() : "",
                otherCause.isEmpty() ? remedy : "First resolve this, and resume: " + otherCause));
  }

  private static String reasonOfDeadLetter(Collection<String> steps) {
    return Saga.cut(
        haveSucceeded(steps)
            + " after its saga had expired, or its version was removed. Unless that saga completed, undo any effect that remains by hand. Then abandon this entry");
  }

  static String haveSucceeded(Collection<String> steps) {
    return "'%s' %s succeeded"
        .formatted(String.join("' and '", steps), steps.size() == 1 ? "has" : "have");
  }
}
