package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Calls the functions and services of this node for its shards. Unlike a request to a participant,
 * a call cannot be lost, so a shard sets no timer: it awaits the {@link CallOutcome}. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public interface StepCalls {
  /** The entry that marks the data of a message as {@link Invocation#isFirst}. */
  String FIRST = "@first";

  /**
   * One attempt of a step or of its compensation.
   *
   * @param isResent whether this attempt may have started before, possibly on another node
   */
  record Invocation(
      Progress saga,
      Step step,
      boolean isCompensation,
      Request request,
      int attempt,
      boolean isResent) {
    /** Returns the result of the step with exactly this name; empty if there is none. */
    public Facts resultOf(String name) {
      return saga.findStep(name).map(StepProgress::usableResults).orElse(Facts.NONE);
    }

    public List<String> stepNames() {
      return saga.stepNames();
    }

    /** Returns whether nothing of this request can have run before. */
    public boolean isFirst() {
      return attempt == 1 && !isResent;
    }

    /** Returns whether the step had succeeded when its compensation was requested. */
    public boolean isSuccessKnown() {
      StepProgress progress = saga.step(step.name());
      return !progress.lacksSuccess() && !progress.isLateWhileCompensating();
    }

    public String stepId() {
      return saga.id() + "/" + step.name();
    }

    /** A compensation with the step's result is a different request from one without it. */
    public String idempotencyKey() {
      boolean hasResult = !saga.step(step.name()).usableResults().equals(Facts.NONE);
      return !isCompensation ? stepId() : stepId() + (hasResult ? "/undo-result" : "/undo");
    }

    public Step.Action action() {
      return isCompensation ? step.inheritingCompensation() : step.action();
    }

    /** Returns the timeout, unless the step leaves it to {@code troupe.saga.call-timeout}. */
    public Optional<Duration> timeout() {
      return action().hasDefaultRetry() ? Optional.empty() : Optional.of(action().timeout());
    }

    public LateSuccess succeededLate(CallOutcome outcome) {
      var results = saga.steps().stream().map(StepProgress::results).toList();
      return new LateSuccess(
          saga.id(),
          saga.started().toEpochMilli(),
          request.key(),
          step.name(),
          request.what(),
          outcome,
          saga.facts(),
          results);
    }
  }

  /** Returns whether the participant's name stands for functions, or for a service of this node. */
  boolean serves(String participant);

  /** Makes the call, or adopts the one with its request's key that is open or has settled it. */
  void start(Invocation invocation, Consumer<CallOutcome> listener);

  /** Prevents the call if it has not started. */
  void withdraw(RequestKey request);

  /** Drops the outcome of a call, which is stored or no longer matters. */
  void discard(RequestKey request);

  /**
   * Returns whether the backlog keeps a new saga from passing its first steps within this time:
   * those up to one that waits or has a condition.
   *
   * @param spent the part of that time which has passed
   */
  boolean wouldBeLate(SagaDefinition definition, Duration time, Duration spent);
}
