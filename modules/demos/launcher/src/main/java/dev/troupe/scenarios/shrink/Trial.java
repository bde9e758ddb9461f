package dev.troupe.scenarios.shrink;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.ScenarioRunner.CompletedRun;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Runs a script once to see whether it fails. The same script and seed give the same result. */
@FunctionalInterface
public interface Trial {

  /**
   * The check name reported if the simulation stops, because of a violated invariant or a defect.
   */
  String STOPPED = "the simulation stopped";

  /**
   * The result of one run.
   *
   * @param broken the names of the broken checks
   * @param lasted the world's time from the start of the clients to the end
   */
  record Seen(List<String> broken, Duration lasted) {}

  Seen play(Script script, long seed);

  /** Returns a trial of the pattern. */
  static Trial ofPattern(Stage stage) {
    return (script, seed) -> seen(() -> ScenarioRunner.pattern(script, stage, seed));
  }

  /** Returns a trial of the twin, which considers only the check that the twin must break. */
  static Trial ofTwin(Stage stage) {
    return (script, seed) -> {
      Seen all = seen(() -> ScenarioRunner.twin(script, stage, seed));
      String mustBreak = script.twin().orElseThrow().mustBreak();
      return new Seen(all.broken().stream().filter(mustBreak::equals).toList(), all.lasted());
    };
  }

  /** Evaluates a run. A simulation that stops counts as a failure too. */
  static Seen seen(Supplier<CompletedRun> play) {
    try {
      CompletedRun played = play.get();
      return new Seen(
          played.verdicts().checks().stream()
              .filter(check -> check.verdict() == Verdict.BROKEN)
              .map(CheckResult::name)
              .toList(),
          played.result().recording().duration());
    } catch (SimulationFailure defect) {
      return new Seen(List.of(STOPPED), Duration.ZERO);
    }
  }
}
