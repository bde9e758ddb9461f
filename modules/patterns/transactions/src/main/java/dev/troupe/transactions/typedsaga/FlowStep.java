package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.saga.LocalStep.CONDITION;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.japi.function.Procedure2;
import org.apiguardian.api.API;

/**
 * A step of a {@link SagaFlow}. Its methods configure it until the flow is built. Later steps use
 * it to get its result.
 *
 * @param <T> the saga's data
 * @param <R> the step's result
 */
@API(status = API.Status.STABLE)
public final class FlowStep<T, R> {

  private final SagaFlow<T> flow;
  private final Class<R> type;
  private Step step;
  private Predicate<SagaContext<T>> condition;
  private Function<SagaContext<T>, Facts> time;
  private Step listing;
  private boolean isPivot;
  private boolean runsWithPrevious;
  private List<String> group = List.of();

  FlowStep(SagaFlow<T> flow, Class<R> type, Step step) {
    this.flow = flow;
    this.type = type;
    this.step = step;
  }

  /** Skips the step and its compensation unless this holds when the saga reaches it. */
  public FlowStep<T, R> onlyIf(Predicate<SagaContext<T>> holds) {
    condition = condition == null ? holds : condition.and(holds);
    return this;
  }

  /**
   * Runs the step once for each element of a list, one after the other, and compensates those that
   * have run in reverse order. Each has its own idempotency key. A function gets its element from
   * {@link SagaContext#element}, and a participant gets it in place of the saga's data.
   *
   * @param elements called like a step when the saga reaches this one, and stored. More than 64 kB
   *     of JSON, or more than 1,000 elements in one saga, refuse the step. A result of more than 4
   *     kB for an element counts towards the saga's 192 kB
   */
  public <E> FlowStep<T, R> forEach(
      Class<E> element, Function<SagaContext<T>, List<? extends E>> elements) {
    require(
        !waits() && !name().equals(LocalStep.RESULT), "waits or returns, and so runs only once");
    listing =
        flow.hidden(
            LocalStep.EACH + name(), element, it -> it.listing(element, elements.apply(it)));
    return this;
  }

  /**
   * Sets how a success of this function is undone, or how a signal that this wait has received is
   * answered, for example with a refund. The reversal runs only after a success that Troupe has
   * stored. It must await any stage that it gets, with {@code toCompletableFuture().get()}.
   *
   * <p>So the step is retried until it succeeds or is refused, even after a cancellation or the
   * deadline. If its outcome stays unknown, the saga is parked. In a flow that uses this method,
   * any other step parks the saga too when it has used up the default number of attempts.
   *
   * @param reversal receives the step's result, or null for a step that declares none. It has the
   *     step's delays and timeout, but the default number of attempts
   */
  public FlowStep<T, R> reversedBy(Procedure2<SagaContext<T>, R> reversal) {
    require(
        step.participant().equals(LocalStep.CALLS) || name().startsWith(LocalStep.SIGNAL),
        "is neither a function nor a wait for a signal: use Step.undoneBy for a participant");
    SagaFlow.Code<T> code =
        it -> {
          reversal.apply(it, it.resultToReverse(type));
          return CompletableFuture.completedStage(CallOutcome.done(Facts.NONE));
        };
    if (waits()) {
      step = new Step(name(), step.participant(), step.action(), Optional.empty(), false);
    }
    step = step.undoneBy("undo " + name(), flow.calling(reversal, code, Void.class).asReversal());
    return this;
  }

  /**
   * Sets the compensation of a function whose callee can cancel a request by its key. For any other
   * callee, use {@link #reversedBy}. The compensation has the step's retry policy and timeout, and
   * starts only when the step's call has ended. It must await any stage that it gets, with {@code
   * toCompletableFuture().get()}.
   *
   * @param compensation receives the step's result. That is empty if the step has none, or if its
   *     last attempt failed. The callee may then have performed it, or may yet do so: find and
   *     block it by {@link SagaContext#stepId}
   */
  public FlowStep<T, R> compensatedBy(Procedure2<SagaContext<T>, Optional<R>> compensation) {
    SagaFlow.Code<T> code =
        it -> {
          compensation.apply(it, it.ownResult(type));
          return CompletableFuture.completedStage(CallOutcome.done(Facts.NONE));
        };
    return compensation(flow.calling(compensation, code, Void.class));
  }

  /** Like {@link #compensatedBy}, for a compensation that returns a stage. */
  public FlowStep<T, R> undoneBy(
      BiFunction<SagaContext<T>, Optional<R>, CompletionStage<?>> compensation) {
    SagaFlow.Code<T> code =
        it ->
            Callbacks.completion(compensation.apply(it, it.ownResult(type)))
                .thenApply(any -> CallOutcome.done(Facts.NONE));
    return compensation(flow.calling(compensation, code, Void.class));
  }

  private FlowStep<T, R> compensation(LocalStep.Call code) {
    require(
        step.participant().equals(LocalStep.CALLS),
        "is not a function: use Step.undoneBy for a participant");
    step = step.undoneBy("undo " + name(), code);
    return this;
  }

  /**
   * Declares that the step needs no compensation. For a wait, it declares that a signal which the
   * saga does not use needs no attention, as an approval does not. Otherwise that is a dead letter.
   */
  public FlowStep<T, R> leavingNothing() {
    if (step.action().request() instanceof LocalStep.Wait it) {
      var wait = new LocalStep.Wait(it.time(), it.isRequired(), it.result(), true);
      var action = new Step.Action(step.action().what(), wait, step.action().retry());
      step = new Step(name(), step.participant(), action, step.undo(), step.leavesNothing());
    }
    step = step.leavingNothing();
    return this;
  }

  /** Makes this the pivot: once it is requested, only its refusal compensates the saga. */
  public FlowStep<T, R> asPivot() {
    require(
        !step.participant().equals(LocalStep.WAITS), "only waits: make the next step the pivot");
    isPivot = true;
    return this;
  }

  /**
   * Sets the retry policy and the timeout of one attempt, as {@link Step#retried(RetryPolicy,
   * Duration)} does.
   */
  public FlowStep<T, R> retried(RetryPolicy policy, Duration timeout) {
    step = step.retried(policy, timeout);
    return this;
  }

  /** Gives the compensation a retry policy and a timeout of its own, instead of the step's. */
  public FlowStep<T, R> compensationRetried(RetryPolicy policy, Duration timeout) {
    require(step.undo().isPresent(), "has no compensation: call reversedBy or compensatedBy first");
    step = step.undoneBy(step.undo().get().what(), step.undo().get().request(), policy, timeout);
    return this;
  }

  /**
   * Limits the open calls of this function and its compensation together on each node, instead of
   * {@code troupe.saga.concurrency}. Further sagas wait, which uses no attempt and no timeout.
   */
  public FlowStep<T, R> withConcurrency(int calls) {
    require(calls > 0, "has the concurrency %d: use 1 or more".formatted(calls));
    require(
        step.participant().equals(LocalStep.CALLS),
        "is not a function: limit a service where you start it");
    var code = ((LocalStep.Call) step.action().request()).code();
    var limited =
        new Step.Action(
            name(),
            new LocalStep.Call(code, false, OptionalInt.of(calls), type),
            step.action().retry());
    step = new Step(name(), step.participant(), limited, step.undo(), step.leavesNothing());
    return this;
  }

  /** Sets the function that computes how long this step waits. */
  FlowStep<T, R> timedBy(Function<SagaContext<T>, Facts> function) {
    time = function;
    return this;
  }

  void joinPrevious() {
    runsWithPrevious = true;
  }

  /** Sets the names of the steps that run together, including this one. */
  void belongsTo(List<String> together) {
    group = together;
  }

  /** Returns whether the step with this name in a saga runs at the same time as this one. */
  boolean runsBeside(String other) {
    return !group.isEmpty() && (group.contains(other) || group.contains(StepNames.declared(other)));
  }

  boolean runsWithPrevious() {
    return runsWithPrevious;
  }

  /** Returns the step for a stage with others. */
  Step parallel() {
    require(
        condition == null && !isPivot && !waits() && !isForEach(),
        "cannot run together with others, because it waits, is the pivot, or has a condition or elements: run it before or after them");
    return step;
  }

  private void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalArgumentException("The step '%s' %s".formatted(name(), problem));
    }
  }

  String name() {
    return step.name();
  }

  Class<R> type() {
    return type;
  }

  boolean waits() {
    return step.participant().equals(LocalStep.WAITS);
  }

  boolean isPivot() {
    return isPivot;
  }

  boolean isForEach() {
    return listing != null;
  }

  /** Returns the name of the first step that this one adds to the definition. */
  String firstName() {
    return preceding().stream().map(Step::name).findFirst().orElse(name());
  }

  void addTo(SagaDefinition.Builder definition) {
    require(!isPivot || !isForEach(), "runs for each element: make the next step the pivot");
    preceding().forEach(definition::step);
    if (isPivot) {
      definition.pivot(step);
    } else {
      definition.step(step);
    }
  }

  /**
   * A condition, a computed time and a list are steps too, so they are evaluated outside the
   * orchestrator, and their results stored.
   */
  private List<Step> preceding() {
    var steps = new ArrayList<Step>();
    var holds = condition;
    if (holds != null) {
      steps.add(
          flow.hidden(
              CONDITION + name(),
              Void.class,
              it -> holds.test(it) ? Facts.NONE : LocalStep.SKIPPED));
    }
    if (time != null) {
      steps.add(withOwnRetries(flow.hidden(LocalStep.TIME + name(), Void.class, time)));
    }
    if (listing != null) {
      steps.add(listing);
    }
    return steps;
  }

  private Step withOwnRetries(Step other) {
    var action = new Step.Action(other.name(), other.action().request(), step.action().retry());
    return new Step(other.name(), LocalStep.CALLS, action, Optional.empty(), true);
  }
}
