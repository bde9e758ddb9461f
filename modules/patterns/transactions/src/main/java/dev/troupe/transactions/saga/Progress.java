package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.DeadlinePassed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.SagaAbandoned;
import dev.troupe.transactions.saga.Saga.SagaEnded;
import dev.troupe.transactions.saga.Saga.SagaParked;
import dev.troupe.transactions.saga.Saga.SagaResumed;
import dev.troupe.transactions.saga.Saga.SagaStarted;
import dev.troupe.transactions.saga.Saga.SagaTurned;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StepDone;
import dev.troupe.transactions.saga.Saga.StepEvent;
import dev.troupe.transactions.saga.Saga.Summary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/**
 * The state of one saga, computed from its events without its definition. A stored format.
 *
 * @param turned whether it is compensating, or was when it was parked
 */
@API(status = API.Status.INTERNAL)
public record Progress(
    RequestKey id,
    String definition,
    int version,
    Facts facts,
    Instant started,
    Optional<Instant> deadline,
    boolean pastDeadline,
    boolean turned,
    SagaStatus status,
    String note,
    Instant since,
    List<StepProgress> steps) {

  static Progress of(SagaStarted event) {
    return new Progress(
        event.saga(),
        event.definition(),
        event.version(),
        event.facts(),
        event.at(),
        event.deadline(),
        false,
        false,
        SagaStatus.RUNNING,
        "",
        event.at(),
        event.steps().stream().map(name -> StepProgress.pending(name, event.at())).toList());
  }

  Progress apply(Event event) {
    Instant at = event.at();
    return switch (event) {
      case SagaStarted e -> of(e);
      case StepDone e when Memos.isMemo(e) -> with(stepsAfter(e), pastDeadline);
      case StepEvent e when turned -> withStep(e.step(), s -> s.applyBackward(e));
      case StepDone e when changesSteps(e) -> with(stepsAfter(e), pastDeadline);
      case StepEvent e -> withStep(e.step(), s -> s.apply(e));
      case DeadlinePassed e -> with(steps, true);
      case SagaTurned e -> to(SagaStatus.COMPENSATING, true, e.reason(), at);
      case SagaParked e ->
          to(SagaStatus.PARKED, turned, StopNotes.keepingMark(this, e.reason()), at);
      case SagaAbandoned e ->
          to(
              SagaStatus.ABANDONED,
              turned,
              "%s: %s (was: %s)".formatted(e.by(), e.reason(), withPendingSuccesses(note)),
              at);
      case SagaEnded e -> withEach(StepProgress::withoutData).to(e.outcome(), turned, note, at);
      case SagaResumed e ->
          withEach(s -> e.again().contains(s.name()) ? s.again(at) : s)
              .to(turned ? SagaStatus.COMPENSATING : SagaStatus.RUNNING, turned, note, at);
    };
  }

  /** Returns whether the event adds or removes steps, which version 0.4 would overlook. */
  static boolean changesSteps(Event event) {
    return event instanceof StepDone it
        && (Elements.areListedBy(it) || Rounds.isEndedBy(it) || Rounds.keepsSignal(it));
  }

  private List<StepProgress> stepsAfter(StepDone event) {
    var done = withStep(event.step(), s -> s.apply(event)).steps();
    if (Elements.areListedBy(event)) {
      return Elements.expand(done, event);
    } else if (Rounds.isEndedBy(event)) {
      return Rounds.afterRound(done, event);
    }
    return findStep(event.step()).isPresent() ? done : Rounds.withKeptSignal(done, event);
  }

  private Progress withStep(String name, UnaryOperator<StepProgress> change) {
    int index = indexOf(name);
    if (index < 0) {
      return this;
    }
    var changed = steps.toArray(StepProgress[]::new);
    changed[index] = change.apply(changed[index]);
    return with(List.of(changed), pastDeadline);
  }

  /** The names of elements differ only at their ends, so their cached hashes are compared first. */
  private int indexOf(String name) {
    for (int i = 0; i < steps.size(); i++) {
      String other = steps.get(i).name();
      if (other.hashCode() == name.hashCode() && other.equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private Progress withEach(UnaryOperator<StepProgress> change) {
    var changed = new ArrayList<>(steps);
    changed.replaceAll(change);
    return with(List.copyOf(changed), pastDeadline);
  }

  private Progress with(List<StepProgress> others, boolean isLate) {
    return new Progress(
        id,
        definition,
        version,
        facts,
        started,
        deadline,
        isLate,
        turned,
        status,
        note,
        since,
        others);
  }

  Progress to(SagaStatus next, boolean back, String reason, Instant at) {
    return new Progress(
        id,
        definition,
        version,
        facts,
        started,
        deadline,
        pastDeadline,
        back,
        next,
        reason,
        at,
        steps);
  }

  /**
   * Returns the time left until the deadline; negative if it has passed. Never more than the
   * definition allowed, even if the wall clock was ahead when the saga started.
   */
  Optional<Duration> untilDeadline(Instant now) {
    return deadline.map(due -> Duration.between(now.isBefore(started) ? started : now, due));
  }

  /** Returns the steps that have succeeded during their compensation, which has not ended. */
  List<String> pendingSuccesses() {
    return steps.stream()
        .filter(StepProgress::isLateWhileCompensating)
        .map(StepProgress::name)
        .toList();
  }

  /** Returns the text, preceded by the {@link #pendingSuccesses} if there are any. */
  String withPendingSuccesses(String text) {
    List<String> late = pendingSuccesses();
    return late.isEmpty()
        ? text
        : Saga.cut(
            "%s during an unfinished compensation: %s"
                .formatted(LateSuccesses.haveSucceeded(late), text));
  }

  boolean isActive() {
    return !status.ended() && status != SagaStatus.PARKED;
  }

  /** Returns the step in which it sleeps or waits for a signal. */
  Optional<StepProgress> waiting() {
    for (StepProgress step : steps) {
      if (isActive() && step.waitsUntil().isPresent()) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  boolean isWaiting() {
    return waiting().isPresent();
  }

  /** Returns when a waiting saga continues by itself. */
  Instant wakesAt() {
    Instant end = waiting().flatMap(StepProgress::waitsUntil).orElseThrow();
    return deadline.filter(it -> !pastDeadline && it.isBefore(end)).orElse(end);
  }

  StepProgress step(String name) {
    return findStep(name)
        .orElseThrow(
            () -> new NoSuchElementException("saga %s has no step '%s'".formatted(id, name)));
  }

  /** Returns empty for a step of an earlier round. */
  Optional<StepProgress> findStep(String name) {
    int index = indexOf(name);
    return index < 0 ? Optional.empty() : Optional.of(steps.get(index));
  }

  public List<String> stepNames() {
    var names = new ArrayList<String>(steps.size());
    steps.forEach(it -> names.add(it.name()));
    return names;
  }

  /** Returns the steps whose replies are awaited. */
  List<StepProgress> inFlight() {
    return steps.stream().filter(step -> step.status().inFlight()).toList();
  }

  /**
   * Returns the steps whose replies still matter: those in flight and, while the saga is parked,
   * those that timed out.
   */
  List<StepProgress> awaitingReply() {
    if (status.ended()) {
      return List.of();
    }
    var awaiting = new ArrayList<StepProgress>();
    for (StepProgress step : steps) {
      if (step.status().inFlight() || (status == SagaStatus.PARKED && step.open())) {
        awaiting.add(step);
      }
    }
    return awaiting;
  }

  Known known() {
    var results = new TreeMap<String, Facts>();
    steps.forEach(step -> results.put(step.name(), step.usableResults()));
    return new Known(id.toString(), facts, results);
  }

  Standing standing() {
    return new Standing(
        id,
        definition,
        version,
        status,
        note,
        started,
        since,
        deadline,
        pastDeadline,
        facts,
        Standings.withFewerElements(
            facts,
            steps.stream()
                .filter(it -> !Rounds.isKeptSignal(it))
                .map(StepProgress::standing)
                .toList()));
  }

  Summary summary() {
    return new Summary(id, definition, version, status, note, started, since, pastDeadline);
  }
}
