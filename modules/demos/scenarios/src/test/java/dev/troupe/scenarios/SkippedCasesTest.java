package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A fault beyond a pattern's limits excuses only the cases that it explains. A naive twin supplies
 * the real defect, which must still break the same script.
 */
@Tag("slow")
@Tag("sweep")
class SkippedCasesTest {

  private static final Stage STAGE = SimulatedStage.fast();

  private static final String RESTORE =
      """
      nodes = 3, workload { kind = storing, rate = 10/s, clients = 4, keys = 20 }, settle = 30s
      expect = [nobody-is-stale], twin { of = hints, must-break = nobody-is-stale }
      faults = [{ at = 1s, backup-disk = node-1 }, { at = 3s, old-disk = node-1, for = 2s }, %s]
      """;

  private static final String JUMP =
      """
      nodes = 3, workload.kind = talking
      expect = [answers-after-questions], twin { of = hybrid, must-break = answers-after-questions }
      faults = [{ at = 2s, jump = node-1, by = -30s }, %s]
      """;

  @TempDir Path folder;

  @Test
  void isolatedCallerDoesNotExcuseABadBalancer() throws IOException {
    assertOnlyTheDefectBreaks(
        """
        nodes = 4, workload.kind = balancing
        expect = [most-are-served], twin { of = balance, must-break = most-are-served }
        faults = [
          { at = 1s, partition = { from = all, to = node-1 }, for = 7s }
          { at = 9s, slow = { from = all, to = node-3, latency = 2s }, for = 25s }
        ]
        """,
        "calls while no backend was reachable");
  }

  @Test
  void restoredDiskDoesNotExcuseMissingHints() throws IOException {
    assertOnlyTheDefectBreaks(RESTORE.formatted(""), "writes that a restored disk lacks");
  }

  @Test
  void antiEntropyRepairsARestoredDiskWithinItsDefaultInterval() throws IOException {
    var script = script(RESTORE.formatted("{ at = 6s, idle = clients, for = 10m }"));
    var run = ScenarioRunner.pattern(script, STAGE, 1);
    assertThat(run.result().recording().later("homes-settled")).isPositive();
    assertThat(run.verdicts().verdict()).isEqualTo(RunVerdict.HOLDS);
    assertThat(run.verdicts().checks().getLast().detail()).doesNotContain("skipped");
  }

  @Test
  void oneWrongClockDoesNotExcuseTheOthers() throws IOException {
    assertOnlyTheDefectBreaks(
        JUMP.formatted("{ at = 3s, jump = node-2, by = -400ms }"), "requests from a clock");
  }

  @Test
  void jumpWithinTheConfiguredOffsetExcusesNothing() throws IOException {
    var script = script(JUMP.formatted("") + "settings { troupe.clock.max-offset = 1m }");
    RunResult result = ScenarioRunner.pattern(script, STAGE, 1).verdicts();
    assertThat(result.verdict()).isEqualTo(RunVerdict.HOLDS);
    assertThat(result.checks().getLast().detail()).doesNotContain("max-offset");
  }

  private void assertOnlyTheDefectBreaks(String text, String skipped) throws IOException {
    Script script = script(text);
    RunResult correct = ScenarioRunner.pattern(script, STAGE, 1).verdicts();
    RunResult defective =
        RunChecker.pattern(script, ScenarioRunner.twin(script, STAGE, 1).result());
    assertThat(correct.verdict()).as("%s", correct).isEqualTo(RunVerdict.HOLDS);
    assertThat(correct.checks().getLast().detail()).contains("skipped: ", skipped);
    assertThat(defective.verdict()).as("%s", defective).isEqualTo(RunVerdict.BROKEN);
    assertThat(defective.checks().getLast().detail()).contains("skipped: ", skipped);
  }

  private Script script(String text) throws IOException {
    Files.writeString(folder.resolve("test.conf"), text);
    return Scripts.named("test", folder);
  }
}
