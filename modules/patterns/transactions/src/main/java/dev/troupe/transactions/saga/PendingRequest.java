package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.CompensationDone;
import dev.troupe.transactions.saga.Saga.CompensationFailed;
import dev.troupe.transactions.saga.Saga.Event;
import dev.troupe.transactions.saga.Saga.StepDone;
import dev.troupe.transactions.saga.Saga.StepRefused;
import dev.troupe.transactions.saga.Saga.StepUnknown;
import java.time.Instant;
import java.util.Optional;

/** A request whose reply still matters, with the events for its possible outcomes. */
record PendingRequest(Progress saga, StepProgress step) {

  static final String OVERDUE = "no answer before the deadline";

  RequestKey id() {
    return saga.id();
  }

  String name() {
    return step.name();
  }

  Request request() {
    return step.request().orElseThrow();
  }

  /** Returns false for a compensation. */
  boolean isAction() {
    return step.status() == StepStatus.DOING || step.status() == StepStatus.UNKNOWN;
  }

  /** Returns whether it is stored as not called yet, with no attempt. */
  boolean isPostponed() {
    return step.attempts() == 0;
  }

  StepCalls.Invocation invocation(Step definition, boolean isResent) {
    return new StepCalls.Invocation(
        saga, definition, !isAction(), request(), Math.max(1, step.attempts()), isResent);
  }

  Setback unreadable(String reason) {
    return Setback.unreadable(request().participant(), request().what(), reason);
  }

  Event postponed(Instant now) {
    return new Saga.StepRetried(id(), name(), 0, now);
  }

  Event nextAttempt(Instant now) {
    return new Saga.StepRetried(id(), name(), step.attempts() + 1, now);
  }

  Event done(Facts results, Instant now) {
    return isAction()
        ? new StepDone(id(), name(), results, now)
        : new CompensationDone(id(), name(), now);
  }

  Event refused(String reason, Instant now) {
    return isAction()
        ? new StepRefused(id(), name(), Saga.cut(reason), now)
        : new CompensationFailed(
            id(), name(), reason.isEmpty() ? "refused" : Saga.cut(reason), false, now);
  }

  Event refusedInDoubt(String reason, boolean parks, Instant now) {
    // It precedes the reason, which may be truncated.
    String remedy =
        parks
            ? " (settle it as done or undone; a callee that deduplicates can use RejectedException.conclusive)"
            : "";
    return lost(
        Saga.cut(
            "%s%s, and its retry was refused: %s".formatted(StopNotes.IN_DOUBT, remedy, reason)),
        isAction(),
        now);
  }

  /** The saga is compensated before the first attempt has started. */
  Event neverCalled(Instant now) {
    String other = saga.turned() ? "the saga was cancelled" : "a parallel step failed";
    return refused(
        (saga.pastDeadline() ? "the deadline passed" : other) + " before it was called", now);
  }

  /** A saga that is compensated does not need the result, except for a reversal. */
  Event unstorable(String reason, boolean hasReversal, Instant now) {
    return saga.turned() && !hasReversal
        ? lost(reason, false, now)
        : new Saga.SagaParked(id(), reason, now);
  }

  /** The reply has expired, and the request can no longer take effect. */
  Event expired(Instant now) {
    return lost("the participant's cached reply has expired", false, now);
  }

  /** The last attempt has timed out or failed. */
  Event unanswered(Optional<Setback> setback, Instant now) {
    String cause = setback.map(it -> ": " + it.reason()).orElse("");
    return lost(
        Saga.cut("no answer to attempt %d, the last".formatted(step.attempts()) + cause),
        true,
        now);
  }

  Event overdue(Instant now) {
    return lost(OVERDUE, true, now);
  }

  private Event lost(String reason, boolean keyLives, Instant now) {
    return isAction()
        ? new StepUnknown(id(), name(), reason, keyLives, now)
        : new CompensationFailed(id(), name(), reason, keyLives, now);
  }
}
