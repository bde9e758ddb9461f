package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.runner.DroppedStageCheck;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.LocalStep.Wait;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.pekko.japi.function.Procedure;
import org.apiguardian.api.API;

/**
 * Builds a {@link SagaDefinition} whose steps are functions with typed results, conditions and
 * waits. The steps run in the order of the calls, unless they are {@link #together}. Not
 * thread-safe.
 *
 * <p>Each attempt has its own thread, and may block. Its result is stored, as JSON of up to 64 kB,
 * so a finished step never runs again. An unfinished one runs again after a failure or a crash, and
 * so must deduplicate by {@link SagaContext#idempotencyKey}. Your own {@link RejectedException}
 * refuses a step and asserts that this attempt had no effect; see also {@link
 * RejectedException#conclusive}. Any other failure is retried. A result that is null or too large
 * parks the saga.
 *
 * @param <T> the saga's data
 */
@API(status = API.Status.STABLE)
public final class SagaFlow<T> {

  interface Code<T> {
    CompletionStage<CallOutcome> call(SagaContext<T> context) throws Exception;
  }

  private static final Pattern RESERVED_NAMES =
      Pattern.compile("[#\\[]|^(each|repeat|next|previous):");

  private final String name;
  private final int version;
  private final Class<T> data;
  private final List<FlowStep<T, ?>> steps = new ArrayList<>();
  private final List<Repetition<T>> repetitions = new ArrayList<>();
  private Optional<Duration> deadline = Optional.empty();

  /**
   * @param version increase it when you add, remove, rename or reorder steps, conditions, computed
   *     times, lists or repetitions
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
        function,
        it -> CompletableFuture.completedStage(it.outcome(result, function.apply(it))));
  }

  /**
   * Adds a function without a result, which returns once its effect is durable. It must await any
   * stage that it gets, with {@code toCompletableFuture().get()}.
   */
  public FlowStep<T, Void> step(String step, Procedure<SagaContext<T>> function) {
    return add(
        Void.class,
        step,
        function,
        it -> {
          function.apply(it);
          return CompletableFuture.completedStage(it.outcome(Void.class, null));
        });
  }

  /**
   * Like {@code step}, for a function whose stage completes with the step's result. Prefer {@code
   * step}, and await the stage in it.
   */
  public <R> FlowStep<T, R> call(
      String step, Class<R> result, Function<SagaContext<T>, CompletionStage<R>> function) {
    return add(
        result,
        step,
        function,
        it -> function.apply(it).thenApply(value -> it.outcome(result, value)));
  }

  /** Like {@link #call}, without a result. */
  public FlowStep<T, Void> run(String step, Function<SagaContext<T>, CompletionStage<?>> function) {
    return add(
        Void.class,
        step,
        function,
        it ->
            Callbacks.completion(function.apply(it))
                .thenApply(any -> it.outcome(Void.class, null)));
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
    return waiting(Void.class, step, Optional.of(time), false);
  }

  /**
   * Adds a pause whose length is computed once, when the saga reaches it. One that is not positive
   * ends at once.
   */
  public FlowStep<T, Void> sleep(String step, Function<SagaContext<T>, Duration> time) {
    return waiting(Void.class, step, Optional.empty(), false).timedBy(time.andThen(Wait::lasting));
  }

  /** Adds a pause until an instant, which is computed once, and may have passed. */
  public FlowStep<T, Void> sleepUntil(String step, Function<SagaContext<T>, Instant> end) {
    return waiting(Void.class, step, Optional.empty(), false).timedBy(end.andThen(Wait::until));
  }

  /**
   * Adds a wait for {@link Sagas#signal}, whose value is the result. The timeout refuses the step.
   */
  public <V> FlowStep<T, V> await(Signal<V> signal, Duration timeout) {
    return waiting(signal.type(), signal.step(), Optional.of(timeout), true);
  }

  /** Like {@link #await(Signal, Duration)}, with a timeout that is computed once. */
  public <V> FlowStep<T, V> await(Signal<V> signal, Function<SagaContext<T>, Duration> timeout) {
    return waiting(signal, true).timedBy(timeout.andThen(Wait::lasting));
  }

  /** Like {@link #await(Signal, Duration)}, with a timeout at an instant that is computed once. */
  public <V> FlowStep<T, V> awaitUntil(Signal<V> signal, Function<SagaContext<T>, Instant> end) {
    return waiting(signal, true).timedBy(end.andThen(Wait::until));
  }

  /**
   * Like {@link #await(Signal, Duration)}, but after the timeout the saga continues without a
   * result.
   */
  public <V> FlowStep<T, V> awaitOptional(Signal<V> signal, Duration timeout) {
    return waiting(signal.type(), signal.step(), Optional.of(timeout), false);
  }

  /** Like {@link #awaitOptional(Signal, Duration)}, with a timeout that is computed once. */
  public <V> FlowStep<T, V> awaitOptional(
      Signal<V> signal, Function<SagaContext<T>, Duration> timeout) {
    return waiting(signal, false).timedBy(timeout.andThen(Wait::lasting));
  }

  /** Like {@link #awaitUntil}, but after the timeout the saga continues without a result. */
  public <V> FlowStep<T, V> awaitOptionalUntil(
      Signal<V> signal, Function<SagaContext<T>, Instant> end) {
    return waiting(signal, false).timedBy(end.andThen(Wait::until));
  }

  /**
   * Runs these steps at the same time, and compensates them at the same time. The next step starts
   * when all have succeeded. A step that reads the result of another of them fails.
   *
   * @param together consecutive steps of this flow, in their order. None may wait, be the pivot, or
   *     have a condition or elements
   * @throws IllegalArgumentException if they are not consecutive, or one is in another group
   */
  @SafeVarargs
  public final SagaFlow<T> together(FlowStep<T, ?>... together) {
    var group = new ArrayList<FlowStep<T, ?>>();
    for (FlowStep<T, ?> step : together) {
      group.add(step);
    }
    int first = Collections.indexOfSubList(steps, group);
    if (first < 0
        || steps.stream()
            .skip(first)
            .limit(group.size() + 1L)
            .anyMatch(FlowStep::runsWithPrevious)) {
      throw new IllegalArgumentException(
          "The steps %s cannot run together: add them to this flow one after the other, list them in that order, and put each in one group only"
              .formatted(group.stream().map(FlowStep::name).toList()));
    }
    group.stream().skip(1).forEach(FlowStep::joinPrevious);
    List<String> names = group.stream().map(FlowStep::name).toList();
    group.forEach(it -> it.belongsTo(names));
    return this;
  }

  /**
   * Runs the steps from this one to the latest again while a condition holds, which is evaluated
   * after each round. A step has another idempotency key in each {@linkplain SagaContext#round
   * round}. A saga keeps only its current round, and the {@linkplain SagaContext#previous results
   * of the previous one}, so <b>earlier rounds are never compensated</b>.
   *
   * <p>A wait takes one signal per round. One that arrives after the wait has timed out counts for
   * the next round, or after the last for the steps that follow, unless a flow with {@link
   * FlowStep#reversedBy} makes it only a dead letter. A further one is not accepted before the next
   * round, for which {@link Sagas#signal} waits up to a minute. Each call counts, unless its value
   * is {@link Signal.Identified}, and has the id of one of the last 100.
   *
   * @param first an earlier step that is in no other repetition. The steps must include a sleep or
   *     a wait, and not the pivot
   */
  public SagaFlow<T> repeatFrom(FlowStep<T, ?> first, Predicate<SagaContext<T>> condition) {
    int from = steps.indexOf(first);
    if (from < 0) {
      throw new IllegalArgumentException(
          "The step '%s' belongs to another flow".formatted(first.name()));
    }
    var added = new Repetition<>(List.copyOf(steps.subList(from, steps.size())), condition);
    added.require(!steps.getLast().name().equals(LocalStep.RESULT), "call returns after it");
    added.require(
        repetitions.stream().allMatch(it -> Collections.disjoint(it.steps(), added.steps())),
        "begin after the previous repetition");
    repetitions.add(added);
    return this;
  }

  /** Adds the last step, which computes the saga's result; see {@link Sagas#result}. */
  public <R> FlowStep<T, R> returns(Class<R> result, Function<SagaContext<T>, R> function) {
    return call(LocalStep.RESULT, result, function.andThen(CompletableFuture::completedStage))
        .leavingNothing();
  }

  /**
   * Returns the definition. A condition, a computed time, a list and a repetition each count as a
   * step.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public SagaDefinition build() {
    var definition = SagaDefinition.named(name, version);
    deadline.ifPresent(definition::deadline);
    var stages = new ArrayList<List<FlowStep<T, ?>>>();
    for (FlowStep<T, ?> step : steps) {
      if (!step.runsWithPrevious()) {
        stages.add(new ArrayList<>());
      }
      stages.getLast().add(step);
    }
    for (List<FlowStep<T, ?>> stage : stages) {
      if (stage.size() == 1) {
        stage.getFirst().addTo(definition);
      } else {
        definition.together(stage.stream().map(FlowStep::parallel).toArray(Step[]::new));
      }
      for (Repetition<T> it : repetitions) {
        if (stage.contains(it.steps().getLast())) {
          it.require(
              stage.getLast() == it.steps().getLast(), "end after the steps that run together");
          definition.step(it.end(this));
        }
      }
    }
    return withDistinctNames(definition.build());
  }

  /** The names of rounds and elements must not be those of other steps. */
  private SagaDefinition withDistinctNames(SagaDefinition definition) {
    for (FlowStep<T, ?> step :
        LocalStep.changesSteps(definition) ? steps : List.<FlowStep<T, ?>>of()) {
      if (RESERVED_NAMES.matcher(step.name()).find()) {
        throw new IllegalArgumentException(
            "The step '%s' is in a flow with forEach or repeatFrom: use a name without '#' and '[' that does not begin with 'each:', 'repeat:', 'next:' or 'previous:'"
                .formatted(step.name()));
      }
    }
    return definition;
  }

  /** Returns the class of the saga's data. */
  public Class<T> dataType() {
    return data;
  }

  private <V> FlowStep<T, V> waiting(Signal<V> signal, boolean isRequired) {
    return waiting(signal.type(), signal.step(), Optional.empty(), isRequired);
  }

  private <R> FlowStep<T, R> waiting(
      Class<R> result, String step, Optional<Duration> time, boolean isRequired) {
    if (time.isPresent() && !time.get().isPositive()) {
      throw new IllegalArgumentException(
          "The step '%s' waits for %s: use more than 0".formatted(step, time.get()));
    }
    var wait = new Wait(time, isRequired, result);
    return add(result, Step.of(step, LocalStep.WAITS, "wait", wait).leavingNothing());
  }

  /** Returns a step without an effect. If it is skipped, so is the next. */
  Step hidden(String step, Class<?> result, Function<SagaContext<T>, Facts> function) {
    Code<T> code = it -> CompletableFuture.completedStage(CallOutcome.done(function.apply(it)));
    return Step.of(step, LocalStep.CALLS, step, code(code, true, result)).leavingNothing();
  }

  LocalStep.Call code(Code<T> function, boolean isCondition, Class<?> result) {
    return new LocalStep.Call(
        (system, invocation) -> function.call(new SagaContext<>(system, data, invocation)),
        isCondition,
        OptionalInt.empty(),
        result);
  }

  /** Returns code that calls this function of the application. */
  LocalStep.Call calling(Object function, Code<T> caller, Class<?> result) {
    var code = new CheckedCode(DroppedStageCheck.of(function), code(caller, false, result).code());
    return new LocalStep.Call(code, false, OptionalInt.empty(), result);
  }

  private <R> FlowStep<T, R> add(Class<R> result, String step, Object function, Code<T> caller) {
    return add(result, Step.of(step, LocalStep.CALLS, step, calling(function, caller, result)));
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
