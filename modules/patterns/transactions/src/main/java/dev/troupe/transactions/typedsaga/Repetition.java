package dev.troupe.transactions.typedsaga;

import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.Rounds;
import dev.troupe.transactions.saga.Step;
import java.util.List;
import java.util.function.Predicate;

/** Consecutive steps of a flow that run again while a condition holds. */
record Repetition<T>(List<FlowStep<T, ?>> steps, Predicate<SagaContext<T>> condition) {

  /**
   * Returns the step that ends each round.
   *
   * @throws IllegalArgumentException if the steps cannot be repeated
   */
  Step end(SagaFlow<T> flow) {
    require(
        !steps.getFirst().runsWithPrevious(),
        "begin with the first of the steps that run together");
    require(steps.stream().anyMatch(FlowStep::waits), "include a sleep or a wait for a signal");
    require(steps.stream().noneMatch(FlowStep::isPivot), "put the pivot before or after it");

    return flow.hidden(
        LocalStep.REPEAT + steps.getFirst().firstName(),
        Void.class,
        it -> Rounds.result(condition.test(it)));
  }

  void require(boolean holds, String remedy) {
    if (!holds) {
      throw new IllegalArgumentException(
          "The repetition from '%s' is invalid: %s".formatted(steps.getFirst().name(), remedy));
    }
  }
}
