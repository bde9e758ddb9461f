package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.StepCalls;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** What a function of a {@link SagaFlow} knows: the saga's data, and the earlier steps' results. */
@API(status = API.Status.EXPERIMENTAL)
public final class SagaContext<T> {

  private final ActorSystem<?> system;
  private final Known known;
  private final StepCalls.Invocation invocation;
  private final T data;

  SagaContext(ActorSystem<?> system, Class<T> type, StepCalls.Invocation invocation) {
    this.system = system;
    this.known = invocation.input();
    this.invocation = invocation;
    this.data = JsonValues.of(system, type).readOfAnyBuild(known.facts().text(Sagas.DATA));
  }

  /** Returns the data with which the saga was started. */
  public T data() {
    return data;
  }

  /**
   * Returns the key with which the callee recognizes a retry. It is the same in every attempt, and
   * differs between a step and its compensation. In the step, it equals {@link #stepId}.
   */
  public String idempotencyKey() {
    return invocation.idempotencyKey();
  }

  /**
   * Returns the id of this step, which is the same in its compensation. There it identifies what to
   * undo.
   */
  public String stepId() {
    return invocation.stepId();
  }

  /**
   * Returns the result of an earlier step.
   *
   * @throws NoSuchElementException if it has none, which fails this attempt; see {@link #find}
   */
  public <R> R get(FlowStep<T, R> step) {
    return find(step)
        .orElseThrow(
            () ->
                new NoSuchElementException(
                    "The step '%s' has no result: use find for a step that can be skipped or time out"
                        .formatted(step.name())));
  }

  /**
   * Returns the result of an earlier step; empty if it was skipped, or its signal did not arrive.
   */
  public <R> Optional<R> find(FlowStep<T, R> step) {
    return step.result(system, known::of);
  }

  <R> CallOutcome outcome(Class<R> type, R result) {
    if (type == Void.class) {
      return CallOutcome.done(Facts.NONE);
    }
    String problem =
        "'%s' has succeeded, but its result cannot be stored. Resuming calls it again: %s";
    return Callbacks.call(
        () -> CallOutcome.done(Facts.of(Sagas.DATA, JsonValues.of(system, type).write(result))),
        e ->
            CallOutcome.of(
                CallOutcome.Kind.UNSTORABLE,
                problem.formatted(
                    LocalStep.label(invocation.step().name()), FailureReporter.reason(e))));
  }
}
