package dev.troupe.simulation.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.explain.FaultShrinker.Outcome;
import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.explain.FaultShrinker.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FaultShrinkerTest {

  private static final List<String> FAULTS = IntStream.range(0, 40).mapToObj(i -> "F" + i).toList();
  private static final Predicate<Plan> NEEDS_TWO =
      plan -> plan.faults().containsAll(List.of("F3", "F31"));

  private static Result shrink(long budget, long stepsPerRun, Predicate<Plan> fails) {
    return FaultShrinker.shrink(
        FAULTS,
        stepsPerRun,
        budget,
        (plan, maxSteps) ->
            new Outcome(Optional.of(plan).filter(fails).map(Plan::faults), stepsPerRun),
        progress -> {});
  }

  @Test
  void neededFaultsRemainInTheirOrder() {
    Result result = shrink(100, 1, NEEDS_TWO);
    assertThat(result.plan()).isEqualTo(new Plan(List.of("F3", "F31"), 0));
    assertThat(result.isMinimal()).isTrue();
    assertThat(result.runs()).isLessThan(100);
  }

  @Test
  void exhaustedBudgetLeavesAFailingPlanThatIsNotCalledMinimal() {
    Result result = shrink(9, 1, NEEDS_TWO);
    assertThat(result.runs()).isEqualTo(9);
    assertThat(result.plan()).matches(NEEDS_TWO);
    assertThat(result.isMinimal()).isFalse();
  }

  @Test
  void longRunsUseMoreOfTheBudget() {
    assertThat(shrink(9, 3 * FaultShrinker.STEPS_PER_RUN, NEEDS_TWO).runs()).isEqualTo(3);
  }

  @Test
  void raceThatVanishesWithOtherFaultsIsFoundInAnotherSchedule() {
    Predicate<Plan> race =
        plan -> plan.schedule() == 2 ? plan.faults().contains("F31") : NEEDS_TWO.test(plan);
    assertThat(shrink(100, 1, race).plan()).isEqualTo(new Plan(List.of("F31"), 2));
  }
}
