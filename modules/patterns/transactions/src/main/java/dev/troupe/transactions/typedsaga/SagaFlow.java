package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.japi.function.Procedure;
import org.apiguardian.api.API;

/**
 * Builds a {@link SagaDefinition} whose steps are functions with typed results, conditions and
 * waits. The steps run in the order of the calls. Not thread-safe.
 *
 * <p>Each attempt has its own thread, and may block. Its result is stored, as JSON of up to 4 kB,
 * so a finished step never runs again. An unfinished one runs again after a failure or a crash, and
 * so must deduplicate by {@link SagaContext#idempotencyKey}. Your own {@link RejectedException}
 * refuses a step and asserts that it had no effect. Any other failure is retried. A result that is
 * null or too large parks the saga.
 *
 * @param <T> the saga's data
 */
@API(status = API.Status.EXPERIMENTAL)
public final class SagaFlow<T> {

  interface Code<T> {
    CompletionStage<CallOutcome> call(SagaContext<T> context) throws Exception;
  }

  private final String name;
  private final int version;
  private final Class<T> data;
  private final List<FlowStep<T, ?>> steps = new ArrayList<>();
  private Optional<Duration> deadline = Optional.empty();

  /**
   * @param version increase it when you add, remove, rename or reorder steps or conditions
   */
  public SagaFlow(String name, int version, Class<T> data) {
    this.name = name;
    this.version = version;
    this.data = data;
  }

  /** Compensates a saga that has not reached its pivot this long after its start. */
  public SagaFlow<T> deadline(Duration time) {
    deadline = Optional.of(time);
    return this;
  }

  /** Adds a step of a {@link SagaParticipant} or a {@link SagaService}. */
  public FlowStep<T, Void> step(Step step) {
    return add(Void.class, step);
  }

  /** Adds a function that returns the step's result once its effect is durable. */
  public <R> FlowStep<T, R> step(
      String step,
      Class<R> result,
      org.apache.pekko.japi.function.Function<SagaContext<T>, R> function) {
    return add(
        result,
        step,
        it -> CompletableFuture.completedStage(it.outcome(result, function.apply(it))));
  }

  /** Adds a function without a result. */
  public FlowStep<T, Void> step(String step, Procedure<SagaContext<T>> function) {
    return step(
        step,
        Void.class,
        it -> {
          function.apply(it);
          return null;
        });
  }

  /** Adds a function whose stage completes with the step's result once its effect is durable. */
  public <R> FlowStep<T, R> call(
      String step, Class<R> result, Function<SagaContext<T>, CompletionStage<R>> function) {
    return add(
        result, step, it -> function.apply(it).thenApply(value -> it.outcome(result, value)));
  }

  /** Adds a function that returns a stage, and has no result. */
  public FlowStep<T, Void> run(String step, Function<SagaContext<T>, CompletionStage<?>> function) {
    return call(step, Void.class, it -> function.apply(it).thenApply(any -> null));
  }

  /** Adds a step that is refused unless the condition holds. */
  public FlowStep<T, Void> check(String step, Predicate<SagaContext<T>> condition) {
    return run(
            step,
            it ->
                condition.test(it)
                    ? CompletableFuture.completedStage(step)
                    : CompletableFuture.failedStage(
                        new RejectedException("the check does not hold")))
        .leavingNothing();
  }

  /** Adds a pause, which outlasts restarts. */
  public FlowStep<T, Void> sleep(String step, Duration time) {
    return add(Void.class, waiting(step, time, false));
  }

  /**
   * Adds a wait for {@link Sagas#signal}, whose value is the result. The timeout refuses the step.
   */
  public <V> FlowStep<T, V> await(Signal<V> signal, Duration timeout) {
    return add(signal.type(), waiting(signal.step(), timeout, true));
  }

  /** Like {@link #await}, but after the timeout the saga continues without a result. */
  public <V> FlowStep<T, V> awaitOptional(Signal<V> signal, Duration timeout) {
    return add(signal.type(), waiting(signal.step(), timeout, false));
  }

  /** Adds the last step, which computes the saga's result; see {@link Sagas#result}. */
  public <R> FlowStep<T, R> returns(Class<R> result, Function<SagaContext<T>, R> function) {
    return call(LocalStep.RESULT, result, function.andThen(CompletableFuture::completedStage))
        .leavingNothing();
  }

  /**
   * Returns the definition. A condition counts as a step.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public SagaDefinition build() {
    var definition = SagaDefinition.named(name, version);
    deadline.ifPresent(definition::deadline);
    steps.forEach(it -> it.addTo(definition));
    return definition.build();
  }

  /** Returns the class of the saga's data. */
  public Class<T> dataType() {
    return data;
  }

  private static Step waiting(String step, Duration time, boolean isRequired) {
    if (!time.isPositive()) {
      throw new IllegalArgumentException(
          "The step '%s' waits for %s: use more than 0".formatted(step, time));
    }
    return Step.of(step, LocalStep.WAITS, "wait", new LocalStep.Wait(time, isRequired))
        .leavingNothing();
  }

  LocalStep.Call code(Code<T> function, boolean isCondition) {
    return new LocalStep.Call(
        (system, invocation) -> function.call(new SagaContext<>(system, data, invocation)),
        isCondition,
        OptionalInt.empty());
  }

  private <R> FlowStep<T, R> add(Class<R> result, String step, Code<T> function) {
    return add(result, Step.of(step, LocalStep.CALLS, step, code(function, false)));
  }

  private <R> FlowStep<T, R> add(Class<R> result, Step step) {
    if (!steps.isEmpty() && steps.getLast().name().equals(LocalStep.RESULT)) {
      throw new IllegalArgumentException(
          "The step '%s' follows the saga's result: call returns last".formatted(step.name()));
    }
    var added = new FlowStep<>(this, result, step);
    steps.add(added);
    return added;
  }
}
