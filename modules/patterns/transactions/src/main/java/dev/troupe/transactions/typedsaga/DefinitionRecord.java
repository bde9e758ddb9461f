package dev.troupe.transactions.typedsaga;

import static dev.troupe.core.extension.RecordedUses.OF_SAGA;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.RecordedSteps;
import dev.troupe.core.extension.RecordedUses;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Stage;
import dev.troupe.transactions.saga.Step;
import org.apache.pekko.actor.typed.ActorSystem;

/** Makes what the running sagas of a definition rely on known to the compatibility test. */
record DefinitionRecord(ActorSystem<?> system, SagaDefinition definition) {
  private static final String NEW_VERSION =
      "give the change a new version, and keep this one as it was";

  void declare(Class<?> data) {
    RecordedSteps.declare(system, definition.name(), definition.version(), definition.steps());
    RecordedUses.declare(
        system,
        OF_SAGA + definition.name() + ", data",
        data.getName(),
        "keep the class, or give the saga a new name");
    for (Stage stage : definition.stages()) {
      stage.steps().forEach(step -> declare(step, stage.pivot()));
    }
  }

  private static String performer(Step step) {
    return switch (step.participant()) {
      case LocalStep.CALLS -> "in the flow";
      case LocalStep.WAITS -> "a wait in the flow";
      default -> "on the participant " + step.participant();
    };
  }

  private void declare(Step step, boolean isPivot) {
    String place =
        OF_SAGA + "%s %d, step %s".formatted(definition.name(), definition.version(), step.name());
    String kind =
        performer(step)
            + (step.undo().isPresent() ? ", compensated" : "")
            + (isPivot ? ", the pivot" : "");
    RecordedUses.declare(system, place, kind, NEW_VERSION);
    if (step.action().request() instanceof LocalStep it && it.result() != Void.class) {
      var _ = JsonValues.of(system, it.result()); // records the shape of the type
      RecordedUses.declare(system, place + ", result", it.result().getName(), NEW_VERSION);
      if (step.name().startsWith(LocalStep.SIGNAL)) {
        RecordedUses.declare(
            system,
            OF_SAGA + definition.name() + ", " + step.name(),
            it.result().getName(),
            "a sender does not know a saga's version, so keep the class, or give the signal a new name");
      }
    }
  }
}
