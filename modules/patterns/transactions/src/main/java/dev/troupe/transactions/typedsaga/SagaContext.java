package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.FailureReporter;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Elements;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Rounds;
import dev.troupe.transactions.saga.SagaSize;
import dev.troupe.transactions.saga.StepCalls;
import dev.troupe.transactions.saga.StepNames;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** What a function of a {@link SagaFlow} knows: the saga's data, and the earlier steps' results. */
@API(status = API.Status.STABLE)
public final class SagaContext<T> {

  private final ActorSystem<?> system;
  private final StepCalls.Invocation invocation;
  private final T data;

  SagaContext(ActorSystem<?> system, Class<T> type, StepCalls.Invocation invocation) {
    this.system = system;
    this.invocation = invocation;
    this.data =
        JsonValues.of(system, type).readOfAnyBuild(invocation.saga().facts().text(Sagas.DATA));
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
   * That of a repeated step is from the current round, or from the last. A step that reads itself
   * gets its {@link #previous} result.
   */
  public <R> Optional<R> find(FlowStep<T, R> step) {
    return results()
        .of(readable(step))
        .or(() -> isItself(step) ? previous(step.name(), step.type()) : Optional.empty());
  }

  /**
   * Returns a step's result from the previous {@linkplain #round round}, such as a cursor or a sum.
   * A function that was skipped there has its latest earlier result, so this suits no amount that
   * must count once. This method takes a name, so that a step can read its own.
   *
   * @return empty in the first round, outside a repetition, and for a step with {@link
   *     FlowStep#forEach}
   * @throws IllegalArgumentException if the flow has no such step or signal
   */
  public <R> Optional<R> previous(String step, Class<R> type) {
    String name =
        Stream.of(step, LocalStep.SIGNAL + step, LocalStep.EACH + step)
            .filter(it -> StepNames.find(it, invocation.saga().stepNames()).isPresent())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The flow has no step or signal '%s': check the name".formatted(step)));
    return results().named(Rounds.keptResult(name, round() - 1), type);
  }

  private boolean isItself(FlowStep<T, ?> step) {
    return round() > 1
        && !invocation.isCompensation()
        && StepNames.declared(invocation.step().name()).equals(step.name());
  }

  /** Returns the results of an earlier step with {@link FlowStep#forEach}, in order. */
  public <R> List<R> getAll(FlowStep<T, R> step) {
    return results().ofElements(readable(step));
  }

  /** Whether a step that runs beside this one has its result yet would depend on timing. */
  private <R> FlowStep<T, R> readable(FlowStep<T, R> step) {
    String reader = invocation.step().name();
    if (!invocation.isCompensation() && step.runsBeside(reader)) {
      throw new IllegalArgumentException(
          "The step '%s' reads the result of '%s', which runs together with it: run them one after the other"
              .formatted(reader, step.name()));
    }
    return step;
  }

  /**
   * Returns the element for which this step, or its compensation, is called.
   *
   * @param type as passed to {@link FlowStep#forEach}
   * @throws NoSuchElementException in any other step
   */
  public <E> E element(Class<E> type) {
    String step = invocation.step().name();
    return Elements.of(step, invocation::resultOf)
        .map(JsonValues.of(system, type)::readOfAnyBuild)
        .orElseThrow(
            () ->
                new NoSuchElementException(
                    "The step '%s' has no element: call forEach on it".formatted(step)));
  }

  /** Returns the round of this step, from 1; see {@link SagaFlow#repeatFrom}. */
  public long round() {
    return StepNames.round(invocation.step().name());
  }

  /** Returns the result of the step that is being compensated. */
  <R> Optional<R> ownResult(Class<R> type) {
    return results().named(invocation.step().name(), type);
  }

  /**
   * Returns null for a step that declares no result.
   *
   * @throws RejectedException if a build with another kind of compensation has requested this one
   *     for a step whose success is not known
   */
  <R> R resultToReverse(Class<R> type) {
    Optional<R> result = ownResult(type);
    if (!invocation.isSuccessKnown() || (result.isEmpty() && type != Void.class)) {
      throw RejectedException.conclusive(
          "it has no stored success to reverse: look it up, undo it by hand, and settle it as undone");
    }
    return result.orElse(null);
  }

  private StepResults results() {
    return new StepResults(system, invocation.stepNames(), invocation::resultOf);
  }

  /**
   * Returns the result of the step that lists these elements.
   *
   * @throws RejectedException if they exceed a limit
   */
  <E> Facts listing(Class<E> type, List<? extends E> elements) {
    int total = elements.size() + Elements.count(invocation.saga());
    if (total > Elements.MAX_PER_SAGA) {
      throw new RejectedException(
          "the saga would have %d elements: use at most %d, or a saga for each part"
              .formatted(total, Elements.MAX_PER_SAGA));
    }
    var values = JsonValues.of(system, type);
    List<String> json = elements.stream().map(it -> values.writeResult(system, it)).toList();
    Facts list;
    try {
      list = Elements.result(json);
    } catch (IllegalArgumentException tooLarge) {
      throw new RejectedException(
          "the %d elements have more than %d bytes of JSON: list only their ids, or use a saga for each part"
              .formatted(json.size(), Facts.MOST_BYTES));
    }
    var problem = SagaSize.problemOfTotal(invocation.saga(), invocation.step().name(), list);
    if (problem.isPresent()) {
      throw new RejectedException(problem.get());
    }
    return list;
  }

  <R> CallOutcome outcome(Class<R> type, R result) {
    if (type == Void.class) {
      return CallOutcome.done(Facts.NONE);
    }
    return Callbacks.call(
        () ->
            CallOutcome.done(
                Facts.of(Sagas.DATA, JsonValues.of(system, type).writeResult(system, result))),
        e -> CallOutcome.unstorable(invocation.step().name(), FailureReporter.reason(e)));
  }
}
