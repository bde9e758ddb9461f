package dev.troupe.transactions.typedsaga;

import dev.troupe.core.extension.JsonValues;
import dev.troupe.transactions.saga.Elements;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.LocalStep;
import dev.troupe.transactions.saga.StepNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Finds the results of a flow's steps among those of one saga, in their latest rounds. */
record StepResults(
    ActorSystem<?> system, Collection<String> steps, Function<String, Facts> byStep) {

  /** Ignores a signal that arrived before its step was skipped. */
  <R> Optional<R> of(FlowStep<?, R> step) {
    if (step.isForEach()) {
      throw new IllegalArgumentException(
          "The step '%s' has a result for each element: use getAll in a later step"
              .formatted(step.name()));
    }
    boolean isSkipped = facts(LocalStep.CONDITION + step.name()).equals(LocalStep.SKIPPED);
    return isSkipped ? Optional.empty() : read(facts(step.name()), step.type());
  }

  <R> List<R> ofElements(FlowStep<?, R> step) {
    if (!step.isForEach()) {
      return of(step).stream().toList();
    }
    String list = current(LocalStep.EACH + step.name());
    int count = Elements.in(facts(list)).map(List::size).orElse(0);
    String name = list.substring(LocalStep.EACH.length());
    return IntStream.range(0, count)
        .mapToObj(it -> named(StepNames.forElement(name, it), step.type()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the result of the step that has exactly this name in the saga. */
  <R> Optional<R> named(String step, Class<R> type) {
    return read(byStep.apply(step), type);
  }

  private <R> Optional<R> read(Facts result, Class<R> type) {
    return result.find(Sagas.DATA).map(json -> JsonValues.of(system, type).readOfAnyBuild(json));
  }

  private Facts facts(String declared) {
    return byStep.apply(current(declared));
  }

  private String current(String declared) {
    return StepNames.find(declared, steps).orElse(declared);
  }
}
