package dev.troupe.transactions.saga;

import java.util.List;

/**
 * Steps that run in parallel. The next stage starts when all of them have succeeded.
 *
 * @param pivot whether the saga can no longer be compensated once this stage has succeeded
 */
public record Stage(List<Step> steps, boolean pivot) {

  /**
   * @throws IllegalArgumentException if there are no steps, or a pivot stage has more than one
   */
  public Stage {
    steps = List.copyOf(steps);
    if (steps.isEmpty()) {
      throw new IllegalArgumentException("a stage needs a step");
    }
    if (pivot && steps.size() > 1) {
      throw new IllegalArgumentException(
          "a pivot must be alone in its stage: a step parallel to '%s' could be refused after the pivot has succeeded; the stage has %s"
              .formatted(steps.getFirst().name(), steps.stream().map(Step::name).toList()));
    }
  }
}
