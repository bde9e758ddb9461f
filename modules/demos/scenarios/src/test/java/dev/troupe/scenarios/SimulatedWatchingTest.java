package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.scenarios.stage.SimulatedStage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report of a simulated failure detector scenario. */
@Tag("slow")
class SimulatedWatchingTest {

  @TempDir Path folder;

  @Test
  void reportShowsFailureVerdicts() throws Exception {
    var script = Scripts.named("gc-pause", ScriptsTest.FOLDER);
    var outcome =
        ScenarioRunner.play(script, SimulatedStage.fast(), 1, folder, "again", line -> {});
    assertThat(Files.readString(Path.of(outcome.report())))
        .contains("node-2 suspects node-1, whose heartbeats are missing");
  }
}
