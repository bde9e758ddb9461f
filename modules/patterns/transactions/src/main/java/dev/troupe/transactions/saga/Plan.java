package dev.troupe.transactions.saga;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * A definition as it applies to one saga: with the steps of its current {@linkplain Rounds rounds},
 * and one for each of its {@link Elements}. Immutable.
 */
final class Plan {
  private record Position(Step step, int stage, int index) {}

  private final List<Stage> stages;
  private final int pivot;
  private final boolean hasReversal;
  private final Map<String, Position> positions = new LinkedHashMap<>();

  private Plan(List<Stage> stages) {
    this.stages = List.copyOf(stages);
    this.pivot = SagaDefinition.pivot(stages);
    for (int i = 0; i < stages.size(); i++) {
      for (Step step : stages.get(i).steps()) {
        positions.put(step.name(), new Position(step, i, positions.size()));
      }
    }
    this.hasReversal = positions.values().stream().anyMatch(it -> it.step().hasReversal());
  }

  /** Returns the plan of a new saga. */
  static Plan of(SagaDefinition definition) {
    return new Plan(definition.stages());
  }

  /** Returns the plan of a saga that has these steps, if it is of this definition. */
  static Plan of(SagaDefinition definition, List<String> steps) {
    Set<String> names = new LinkedHashSet<>(steps);
    return new Plan(withElements(inCurrentRounds(definition.stages(), names), names));
  }

  private static List<Stage> inCurrentRounds(List<Stage> declared, Set<String> names) {
    var stages = new ArrayList<>(declared);
    var firstNames = declared.stream().map(it -> it.steps().getFirst().name()).toList();
    for (int last = 0; last < stages.size(); last++) {
      if (LocalStep.is(LocalStep.REPEAT, declared.get(last).steps().getFirst())) {
        String end = firstNames.get(last);
        long round = StepNames.find(end, names).map(StepNames::round).orElse(1L);
        stages
            .subList(firstNames.indexOf(Rounds.firstOfRound(end)), last + 1)
            .replaceAll(it -> inRound(it, round));
      }
    }
    return stages;
  }

  private static Stage inRound(Stage stage, long round) {
    return new Stage(
        stage.steps().stream()
            .map(
                it ->
                    new Step(
                        StepNames.inRound(it.name(), round),
                        it.participant(),
                        it.action(),
                        it.undo(),
                        it.leavesNothing()))
            .toList(),
        stage.pivot());
  }

  private static List<Stage> withElements(List<Stage> declared, Set<String> names) {
    var stages = new ArrayList<Stage>();
    boolean followsList = false;
    for (Stage stage : declared) {
      Step step = stage.steps().getFirst();
      if (followsList && !names.contains(step.name())) {
        for (int i = 0; names.contains(StepNames.forElement(step.name(), i)); i++) {
          stages.add(new Stage(List.of(forElement(step, i)), false));
        }
      } else {
        stages.add(stage);
      }
      followsList = LocalStep.is(LocalStep.EACH, step);
    }
    return stages;
  }

  private static Step forElement(Step step, int index) {
    String name = StepNames.forElement(step.name(), index);
    return new Step(
        name,
        step.participant(),
        withElementAsData(step.action(), name),
        step.undo().map(it -> withElementAsData(it, name)),
        step.leavesNothing());
  }

  /** A function asks its context for the element instead. */
  private static Step.Action withElementAsData(Step.Action action, String step) {
    if (action.request() instanceof LocalStep) {
      return action;
    }
    return action.withRequest(
        known -> {
          var element = Facts.of(LocalStep.JSON, Elements.of(step, known::of).orElseThrow());
          return action.request().apply(new Known(known.saga(), element, known.results()));
        });
  }

  List<Stage> stages() {
    return stages;
  }

  /** Returns the names of all steps, in order. */
  List<String> steps() {
    return List.copyOf(positions.keySet());
  }

  /** Returns the index of the pivot stage, or the number of stages if there is no pivot. */
  int pivot() {
    return pivot;
  }

  /**
   * Returns the position of a step: negative before the pivot, 0 for the pivot, positive after it.
   */
  int place(String step) {
    return position(step).stage() - pivot;
  }

  boolean hasReversal() {
    return hasReversal;
  }

  Step step(String name) {
    return position(name).step();
  }

  Stage stageOf(String step) {
    return stages.get(position(step).stage());
  }

  /** Returns the stages up to the last one with a compensation that may be outstanding. */
  List<Stage> stagesToCompensate(Progress saga) {
    for (int i = positions.size() - 1; i >= 0; i--) {
      StepProgress step = saga.steps().get(i);
      if (step.status() != StepStatus.PENDING
          && step.status() != StepStatus.COMPENSATED
          && step.status() != StepStatus.REFUSED
          && step(step.name()).undo().isPresent()) {
        return stages.subList(0, position(step.name()).stage() + 1);
      }
    }
    return List.of();
  }

  /** Returns the index of a step among those of a saga with this plan. */
  int indexOf(String step) {
    return position(step).index();
  }

  /** Returns the steps of a stage in a saga with this plan. */
  List<StepProgress> progress(Progress saga, Stage stage) {
    int first = indexOf(stage.steps().getFirst().name());
    return saga.steps().subList(first, first + stage.steps().size());
  }

  /** Returns whether this is a wait whose timeout refuses it. */
  boolean requiresSignal(String step) {
    return step(step).action().request() instanceof LocalStep.Wait it && it.isRequired();
  }

  /** Returns whether this is a wait whose signal needs no dead letter if it is not used. */
  boolean mayDropSignal(String step) {
    return step(step).action().request() instanceof LocalStep.Wait it && it.mayDropSignal();
  }

  private Position position(String step) {
    Position found = positions.get(step);
    if (found == null) {
      throw new NoSuchElementException("no step '%s'".formatted(step));
    }
    return found;
  }
}
