package dev.troupe.transactions.typedsaga;

import dev.troupe.core.runner.DroppedStageCheck;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepCalls;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The code of a step or compensation, with the check of the function that it calls. */
record CheckedCode(DroppedStageCheck check, LocalStep.Code code) implements LocalStep.Code {
  @Override
  public CompletionStage<CallOutcome> call(ActorSystem<?> system, StepCalls.Invocation invocation)
      throws Exception {
    return code.call(system, invocation);
  }

  static void checkForDroppedStages(ActorSystem<?> system, SagaDefinition definition) {
    definition.stages().stream()
        .flatMap(stage -> stage.steps().stream())
        .flatMap(step -> Stream.concat(Stream.of(step.action()), step.undo().stream()))
        .forEach(action -> check(system, definition.name(), action));
  }

  private static void check(ActorSystem<?> system, String saga, Step.Action action) {
    if (action.request() instanceof LocalStep.Call call && call.code() instanceof CheckedCode it) {
      it.check().report(system, "'%s' in the saga '%s'".formatted(action.what(), saga));
    }
  }
}
