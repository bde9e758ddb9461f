package dev.troupe.scenarios.sweep;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.ScenarioRunner.CompletedRun;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** The results of the unchanged scenarios with seed 1, which the tests of one JVM share. */
public final class SeedOneRuns {

  /** The pattern's or the twin's run of a scenario. */
  record Side(RunResult checked, SortedMap<String, Long> work) {

    static Side of(Script script, CompletedRun run) {
      return new Side(run.verdicts(), Work.in(script, run.result().recording().history()));
    }

    double figure(String name) {
      return checked.figures().get(name).doubleValue();
    }

    Verdict verdict(String check) {
      return checked.checks().stream()
          .filter(result -> result.name().equals(check))
          .map(CheckResult::verdict)
          .findFirst()
          .orElseThrow();
    }
  }

  private record Key(String scenario, boolean isTwin) {}

  private static final Stage STAGE = SimulatedStage.fast();
  private static final Map<Key, FutureTask<Side>> RUNS = new ConcurrentHashMap<>();

  private SeedOneRuns() {}

  static Side pattern(Script script) {
    return once(script, false, () -> ScenarioRunner.pattern(script, STAGE, 1));
  }

  static Side twin(Script script) {
    return once(script, true, () -> ScenarioRunner.twin(script, STAGE, 1));
  }

  /** Keeps the result of a run that another test has made, so that it need not be repeated. */
  public static void offer(Script script, boolean isTwin, CompletedRun run) {
    once(script, isTwin, () -> run);
  }

  /** Runs outside the map, whose lock would block other keys for the whole run. */
  private static Side once(Script script, boolean isTwin, Supplier<CompletedRun> run) {
    var key = new Key(script.name(), isTwin);
    FutureTask<Side> task =
        RUNS.computeIfAbsent(key, any -> new FutureTask<>(() -> Side.of(script, run.get())));
    task.run();
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw new AssertionError(key + " has failed: " + e.getCause(), e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
