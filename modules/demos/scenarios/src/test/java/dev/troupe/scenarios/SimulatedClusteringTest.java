package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Target;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.NodeProgram;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pekko's own cluster, on simulated nodes that do what scripts say. */
@Tag("sweep")
class SimulatedClusteringTest {

  private final Stage stage = SimulatedStage.fast();

  /** Hence the resolver's fixed quorum: this is why Pekko's default is not used here. */
  @Tag("slow")
  @Test
  void withKeepMajorityBothSidesGoOnWhenANodeIsBackRightBeforeTheCut() {
    var script = Scripts.named("split-resolver", ScriptsTest.FOLDER);
    var faults = new ArrayList<>(script.faults());
    faults.add(
        new Fault(
            new Fault.At(Duration.ofSeconds(1)),
            new Fault.OnNodes(new Target.Node(3), ProcessFault.CRASH),
            Optional.of(Duration.ofMillis(700)),
            0));
    var restarted = script.withFaults(faults);
    String strategy = "pekko.cluster.split-brain-resolver.active-strategy";
    var keepMajority =
        new NodeProgram(
            ScenarioNode.class,
            List.of(),
            JobRegistry.job(script).roles(),
            Map.of(strategy, "keep-majority"));
    assertThat(ScenarioRunner.pattern(restarted, stage, 2, keepMajority).verdicts().verdict())
        .isEqualTo(RunVerdict.BROKEN);
    assertThat(ScenarioRunner.pattern(restarted, stage, 2).verdicts().verdict())
        .isEqualTo(RunVerdict.HOLDS);
  }
}
