package dev.troupe.transactions.saga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.CompensationDecided;
import dev.troupe.transactions.saga.Saga.CompensationFailed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.SagaEnded;
import dev.troupe.transactions.saga.Saga.SagaParked;
import dev.troupe.transactions.saga.Saga.SagaTurned;
import dev.troupe.transactions.saga.Saga.StepDecided;
import dev.troupe.transactions.saga.Saga.StepRefused;
import dev.troupe.transactions.saga.Saga.StepUnknown;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides the next events of a saga from its state and its definition alone, so the same state
 * leads to the same decisions after a crash.
 *
 * <p><b>A saga turns back</b> if a step before its pivot is refused or is given up, if its pivot is
 * refused, or if its deadline passes before the pivot is requested. {@link Interventions} can turn
 * it too. It is parked instead if the failure leaves {@link Doubts}, if the pivot's outcome is
 * unknown, or if a later step fails.
 *
 * <p><b>A step is compensated</b> once its saga has turned back, if it has a compensation, and has
 * succeeded or may have. A reversal runs only if it has. Stages are compensated in reverse order,
 * after the open attempts have ended.
 */
final class Planner {

  private final Plan definition;
  private final Doubts doubts;
  private final String client;
  private final Predicate<Request> isCall;
  private final SagaSize sizes;
  private final Instant now;
  private long sequence;

  /**
   * @param client the client name in new request keys
   * @param sequence the last sequence number used
   * @param isCall whether a request goes to {@link StepCalls}, and so is certain to end
   */
  Planner(
      Doubts doubts,
      String client,
      long sequence,
      Predicate<Request> isCall,
      SagaSize sizes,
      Instant now) {
    this.sizes = sizes;
    this.isCall = isCall;
    this.definition = doubts.plan();
    this.doubts = doubts;
    this.client = client;
    this.sequence = sequence;
    this.now = now;
  }

  /** Returns all events that follow; none while replies are awaited. */
  List<Event> from(Progress saga) {
    var decided = new ArrayList<Event>();
    Progress here = saga;
    for (List<Event> next = next(here); !next.isEmpty(); next = next(here)) {
      for (Event event : next) {
        here = here.apply(event);
      }
      decided.addAll(next);
    }
    return decided;
  }

  private List<Event> next(Progress saga) {
    return switch (saga.status()) {
      case RUNNING -> forward(saga);
      case COMPENSATING -> backward(saga);
      case PARKED, COMPLETED, COMPENSATED, ABANDONED -> List.of();
    };
  }

  /** Starts each stage when the previous one has succeeded. */
  private List<Event> forward(Progress saga) {
    for (StepProgress step : saga.steps()) {
      if (step.status() != StepStatus.DONE) {
        return stage(
            saga,
            definition.progress(saga, definition.stageOf(step.name())),
            definition.place(step.name()));
      }
    }
    boolean hasPivot = definition.pivot() < definition.stages().size();
    return List.of(
        saga.pastDeadline() && !hasPivot
            ? overdue(saga)
            : new SagaEnded(saga.id(), SagaStatus.COMPLETED, now));
  }

  /**
   * @param place negative before the pivot, 0 for the pivot, positive after it
   */
  private List<Event> stage(Progress saga, List<StepProgress> steps, int place) {
    List<StepProgress> doing = having(steps, StepStatus.DOING);
    List<StepProgress> failed = having(steps, StepStatus.REFUSED, StepStatus.UNKNOWN);
    if (saga.pastDeadline() && place < 0 && !doing.isEmpty()) {
      // Compensate as if they had succeeded. The pivot has no compensation, so its reply is
      // awaited.
      return all(
          doing.stream().filter(it -> !isAwaited(saga, it)).toList(),
          it -> new StepUnknown(saga.id(), it.name(), PendingRequest.OVERDUE, true, now));
    }
    if (!failed.isEmpty()) {
      boolean cannotCompensate =
          place > 0
              || (place == 0 && having(failed, StepStatus.REFUSED).isEmpty())
              || (place < 0 && !saga.pastDeadline() && !doubts.hasDecidingFailure(saga));
      return !doing.isEmpty()
          ? List.of()
          : List.of(cannotCompensate ? parked(saga, failed) : turned(saga, reason(failed)));
    }
    boolean untouched = steps.stream().allMatch(step -> step.request().isEmpty());
    boolean late = saga.pastDeadline() && place <= 0 && untouched;
    return late
        ? List.of(overdue(saga))
        : all(having(steps, StepStatus.PENDING), step -> act(saga, step));
  }

  /** Compensates the stages in reverse order, including steps with an unknown outcome. */
  private List<Event> backward(Progress saga) {
    List<StepProgress> cancelled = having(saga.steps(), StepStatus.DOING);
    if (!cancelled.isEmpty()) {
      var irrelevant = cancelled.stream().filter(it -> !isAwaited(saga, it));
      return all(
          irrelevant.toList(),
          it -> new StepUnknown(saga.id(), it.name(), "cancelled", false, now));
    }
    for (Stage stage : definition.stagesToCompensate(saga).reversed()) {
      List<StepProgress> steps =
          definition.progress(saga, stage).stream()
              .filter(step -> definition.step(step.name()).undo().isPresent())
              .filter(step -> !isSkipped(saga, step) && !step.isLate() && !isEmptyWait(step))
              .toList();
      List<StepProgress> left =
          having(steps, StepStatus.DONE, StepStatus.UNKNOWN).stream()
              .filter(it -> !doubts.isUndecided(saga, it))
              .toList();
      if (!left.isEmpty()) {
        return all(left, step -> undo(saga, step));
      }
      if (!having(steps, StepStatus.COMPENSATING).isEmpty()) {
        return List.of();
      }
      List<StepProgress> failed = having(steps, StepStatus.COMPENSATION_FAILED, StepStatus.UNKNOWN);
      if (!failed.isEmpty()) {
        return List.of(parked(saga, failed));
      }
    }
    return List.of(
        saga.steps().stream().anyMatch(StepProgress::isLate)
            ? parked(saga, List.of())
            : new SagaEnded(saga.id(), SagaStatus.COMPENSATED, now));
  }

  /**
   * A compensation needs the result of its step, so it awaits the attempt in flight. A participant
   * may never reply, so it is awaited only until the deadline.
   */
  private boolean isAwaited(Progress saga, StepProgress step) {
    return definition.step(step.name()).undo().isPresent()
        && !definition.step(step.name()).waits()
        && (!saga.pastDeadline() || isCall.test(step.request().orElseThrow()));
  }

  private boolean isEmptyWait(StepProgress step) {
    return definition.step(step.name()).waits() && !step.results().has(LocalStep.JSON);
  }

  private boolean isSkipped(Progress saga, StepProgress step) {
    int index = definition.indexOf(step.name());
    return index > 0
        && saga.steps().get(index - 1).results().equals(LocalStep.SKIPPED)
        && definition.step(saga.steps().get(index - 1).name()).action().request()
            instanceof LocalStep.Call it
        && it.isCondition();
  }

  private Event act(Progress saga, StepProgress step) {
    if (isSkipped(saga, step)) {
      return new Saga.StepDone(saga.id(), step.name(), LocalStep.SKIPPED, now);
    }
    var asked = definition.step(step.name());
    return request(
        saga,
        asked,
        asked.participant(),
        asked.action(),
        StepDecided::new,
        reason -> new StepRefused(saga.id(), step.name(), reason, now));
  }

  private Event undo(Progress saga, StepProgress step) {
    var asked = definition.step(step.name());
    return request(
        saga,
        asked,
        asked.compensator(),
        asked.undo().orElseThrow(),
        CompensationDecided::new,
        reason -> new CompensationFailed(saga.id(), step.name(), reason, false, now));
  }

  private interface Decided {
    Event of(RequestKey saga, String step, Request request, Instant at);
  }

  private Event request(
      Progress saga,
      Step step,
      String participant,
      Step.Action action,
      Decided decided,
      Function<String, Event> onFailure) {
    return Callbacks.call(
        () -> {
          Facts facts =
              switch (action.request()) {
                case LocalStep.Wait it ->
                    Request.until(it.end(now, () -> resultBefore(saga, step)));
                case LocalStep.Call it -> Facts.NONE;
                default ->
                    Objects.requireNonNull(
                        action.request().apply(saga.known()), "the request is null");
              };
          var problem = sizes.problemOfLevel(saga, facts);
          if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
          }
          var key = new RequestKey(client, ++sequence);
          var request = new Request(key, participant, action.what(), facts);
          return decided.of(saga.id(), step.name(), request, now);
        },
        e ->
            onFailure.apply(
                Saga.cut(
                    "the request for '%s' could not be built: %s".formatted(action.what(), e))));
  }

  private Facts resultBefore(Progress saga, Step step) {
    return saga.steps().get(definition.indexOf(step.name()) - 1).results();
  }

  private Event overdue(Progress saga) {
    return turned(saga, "its deadline passed at " + saga.deadline().orElseThrow());
  }

  private Event turned(Progress saga, String reason) {
    return new SagaTurned(saga.id(), reason, now);
  }

  private Event parked(Progress saga, List<StepProgress> failed) {
    return new SagaParked(saga.id(), LateSuccesses.reason(saga, reason(failed)), now);
  }

  private static String reason(List<StepProgress> failed) {
    return Saga.cut(
        failed.stream()
            .map(it -> LocalStep.label(it.name()) + " " + word(it.status()) + ": " + it.note())
            .collect(Collectors.joining("; ")));
  }

  private static String word(StepStatus status) {
    return switch (status) {
      case REFUSED -> "was refused";
      case COMPENSATION_FAILED -> "could not be undone";
      default -> "may have been done";
    };
  }

  private static List<StepProgress> having(List<StepProgress> steps, StepStatus... wanted) {
    List<StepStatus> statuses = List.of(wanted);
    return steps.stream().filter(step -> statuses.contains(step.status())).toList();
  }

  private static List<Event> all(List<StepProgress> steps, Function<StepProgress, Event> decision) {
    return steps.stream().map(decision).toList();
  }
}
