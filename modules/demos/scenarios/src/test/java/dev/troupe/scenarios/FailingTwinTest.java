package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.scenarios.stage.SimulatedStage;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FailingTwinTest {

  /** With two leaders, the log's own check ends a member: that is the twin's story. */
  @Test
  void actorOfANaiveTwinMayFailAndTheRunGoesOn() {
    var written = Scripts.named("two-bosses", Path.of("../../../conf/scenarios"));
    var twin = ScenarioRunner.twin(JobRegistry.swarmed(written, 2), SimulatedStage.fast(), 2);
    assertThat(twin.result().recording().events())
        .anyMatch(event -> event.toString().contains("cannot be replaced"));
  }
}
