package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.reports.outcome.Outcome;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.Scene;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which runs are repeated. The simulation stands in for real JVMs. */
@Tag("slow")
@Tag("sweep")
class MissedSituationTest {

  /** Records the runs that it opens. */
  private record RecordingStage(String world, List<String> runs) implements Stage {
    @Override
    public String stamped(Duration now, String line) {
      return line;
    }

    @Override
    public Scene open(Side side, Consumer<String> progress) {
      runs.add(side.isTwin() ? "twin" : "pattern");
      return new SimulatedStage().open(side, progress);
    }
  }

  @TempDir Path folder;

  private final List<String> runs = new ArrayList<>();

  @Test
  void missedRunIsRepeatedOnceAndABrokenOneNever() throws IOException {
    Outcome outcome = play("cluster", "node-crashed");

    assertThat(runs).containsExactly("twin", "pattern", "pattern");
    assertThat(outcome.twin().orElseThrow().verdict()).isEqualTo(RunVerdict.BROKEN);
    assertThat(outcome.pattern().verdict()).isEqualTo(RunVerdict.INCONCLUSIVE);
    assertThat(folder.resolve("pattern-missed/history.jsonl")).isNotEmptyFile();
  }

  @Test
  void runThatReachesItsSituationIsNotRepeated() throws IOException {
    play("cluster", "leader-paused");

    assertThat(runs).containsExactly("twin", "pattern");
  }

  @Test
  void simulatedRunIsNotRepeated() throws IOException {
    play("sim", "node-crashed");

    assertThat(runs).containsExactly("twin", "pattern");
  }

  private Outcome play(String world, String situation) throws IOException {
    Files.writeString(
        folder.resolve("zombie.conf"),
        """
      name = zombie, pattern = [fencing], description = "The leader is paused.", nodes = 3
      workload { kind = invoicing, rate = 40/s }
      faults = [{ when = batch-half-sent, pause = leader, for = 2s }]
      settle = 10s, expect = [every-invoice-once], reached = [%s]
      twin { of = fencing, must-break = every-invoice-once }
      """
            .formatted(situation));
    var stage = new RecordingStage(world, runs);
    return ScenarioRunner.play(Scripts.named("zombie", folder), stage, 1, folder, "", line -> {});
  }
}
