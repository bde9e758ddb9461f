package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.stage.SimulatedStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicated log in the simulation, with serialized messages as in production. */
class SimulatedRegisteringTest {

  @Tag("slow")
  @Test
  void snapshotsAreInstalledAndLeadersReplacedAndNothingIsLost() {
    var script = Scripts.named("torn-cluster", ScriptsTest.FOLDER);
    var pattern = ScenarioRunner.pattern(script, new SimulatedStage(), 1).verdicts();
    assertThat(pattern.verdict()).as("%s", pattern.checks()).isEqualTo(RunVerdict.HOLDS);
    assertThat(pattern.figures().get("elections").longValue()).isGreaterThan(2);
    double leaderless = pattern.figures().get("next-leader-after-crash-p50-ms").doubleValue();
    assertThat(pattern.figures().get("first-write-after-crash-p50-ms").doubleValue())
        .isGreaterThan(leaderless);
    assertThat(pattern.figures().get("first-write-after-crash-worst-ms").doubleValue())
        .isBetween(100.0, 6_000.0);
  }
}
