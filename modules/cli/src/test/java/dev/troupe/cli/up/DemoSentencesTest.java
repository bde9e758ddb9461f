package dev.troupe.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.reports.events.Sentences;
import dev.troupe.reports.lanes.Timeline;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class DemoSentencesTest {

  @ParameterizedTest
  @EnumSource
  void everyListedEventHasASentence(DemoCluster demo) {
    var script = Scripts.named(demo.scenario, Path.of("../../conf/scenarios"));
    var run = ScenarioRunner.pattern(script, SimulatedStage.fast(), 1).result().recording();
    var listed = Timeline.of(run.drawn(JobRegistry.job(script).marks())).marks();
    assertThat(listed).isNotEmpty();
    assertThat(
            listed.stream()
                .map(Timeline.Mark::event)
                .filter(event -> Sentences.find(event).isEmpty())
                .map(event -> event.what() + event.details().keySet())
                .distinct())
        .as("events without a row in sentences.txt")
        .isEmpty();
  }
}
