package dev.troupe.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.checkers.history.Call;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.ScriptException;
import dev.troupe.harness.world.WorldException;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.ScenarioRunner.CompletedRun;
import dev.troupe.scenarios.stage.ClusterStage;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of the environment, from the text of a script to its effect on a simulated node. */
@Tag("slow")
@Tag("sweep")
class EnvironmentFaultsTest {

  private static final Stage STAGE = SimulatedStage.fast();
  private static final String NOTES =
      "nodes = 1, workload.kind = noting, expect = [nothing-noted-is-lost]";
  private static final String OUTBOX =
      "nodes = 1, workload.kind = telling, expect = [every-note-is-told], settle = 20s";
  private static final String CLOCKS =
      "nodes = 2, workload.kind = signing, expect = [later-is-later]";
  private static final String CLIENTS =
      "nodes = 2, workload { kind = counting, rate = 5/s }, expect = [no-update-lost]";

  @TempDir Path folder;

  @Test
  void emptyDiskLosesAllData() throws IOException {
    CompletedRun run = run(NOTES, "{ at = 2s, empty-disk = node-1, for = 1s }");
    assertThat(run.verdicts().verdict()).isEqualTo(RunVerdict.BROKEN);
    assertThat(recoveries(run)).singleElement().matches(event -> event.number("replayed") == 0);
  }

  @Test
  void oldDiskHasTheDataOfItsBackup() throws IOException {
    CompletedRun run =
        run(NOTES, "{ at = 1s, backup-disk = node-1 }, { at = 3s, old-disk = node-1, for = 1s }");
    assertThat(run.verdicts().verdict()).isEqualTo(RunVerdict.BROKEN);
    long acknowledged =
        events(run, "noted").stream()
            .filter(event -> seconds(run, event) < 1)
            .mapToLong(event -> event.number("to"))
            .max()
            .orElseThrow();
    assertThat(recoveries(run).getFirst().text("notes"))
        .isIn("1-" + acknowledged, "1-" + (acknowledged + 10)); // one batch may be in flight
  }

  @Test
  void nodeWithBitRotFailsLoudlyAndReturnsNoWrongData() throws IOException {
    String rot = "{ at = 2s, bit-rot = node-1 },".repeat(10);
    CompletedRun run =
        run(NOTES + ", settle = 1s", rot + "{ at = 2001ms, crash = node-1, for = 1s }");
    assertThat(run.verdicts().verdict()).as("%s", run.verdicts()).isNotEqualTo(RunVerdict.BROKEN);
    assertThat(events(run, "node-exited")).as("%s", run.result().recording().later()).isNotEmpty();
  }

  @Test
  void restartAppliesNewSettingsToPlugins() throws IOException {
    CompletedRun run =
        run(
            NOTES,
            """
            { at = 1s, reconfigure = node-1, settings { troupe.journal.reserve = 0 }, for = 1s }
            { at = 3s, disk-full = node-1, for = 1s }
            """);
    assertThat(events(run, "node-exited"))
        .as("without a reserve, a full disk is fatal")
        .isNotEmpty();
  }

  @Test
  void restartAppliesNewSettingsToRoles() throws IOException {
    String fault =
        "{ at = 1s, reconfigure = node-1, settings { troupe.heartbeat.nodes = [a, b] }, for = 1s }";
    CompletedRun run = ScenarioRunner.pattern(script(CLIENTS, fault), STAGE, 1);
    assertThat(run.result().notInjected())
        .singleElement()
        .asString()
        .contains("node-1 rejects the settings", "troupe.heartbeat.nodes");
  }

  @Test
  void clockThatIsWrongByAYearStaysWrongAfterARestart() throws IOException {
    CompletedRun run =
        run(CLOCKS, "{ at = 1s, jump = node-1, by = 365d }, { at = 2s, crash = node-1, for = 1s }");
    assertThat(timestampRange(run, "node-1").toDays()).isEqualTo(365);
    assertThat(timestampRange(run, "node-2").toDays()).isZero();
  }

  @Test
  void outageRestartsAllNodesDaysLater() throws IOException {
    CompletedRun run = run(CLOCKS, "{ at = 2s, outage = 3d, for = 1s }");
    assertThat(run.verdicts().verdict()).isEqualTo(RunVerdict.HOLDS);
    assertThat(events(run, "restarted")).hasSize(2);
    assertThat(timestampRange(run, "node-1").toDays()).isEqualTo(3);
    assertThat(timestampRange(run, "node-2").toDays()).isEqualTo(3);
  }

  @Test
  void idleClientsSendNothingAndThenContinue() throws IOException {
    CompletedRun run = run(CLIENTS, "{ at = 1100ms, idle = clients, for = 20s }");
    var recording = run.result().recording();
    assertThat(run.verdicts().verdict()).isEqualTo(RunVerdict.HOLDS);
    assertThat(recording.history().calls("add"))
        .extracting(Call::invocation)
        .extracting(call -> Duration.ofNanos(call.timeNanos() - recording.zeroNanos()).toSeconds())
        .contains(0L, 22L)
        .noneMatch(second -> second >= 2 && second <= 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"callback-throws", "callback-hangs"})
  void outboxRetriesWhileItsSinkFails(String fault) throws IOException {
    CompletedRun run = run(OUTBOX, "{ at = 1s, %s = node-1, for = 3s }".formatted(fault));
    assertThat(run.verdicts().verdict()).as("%s", run.verdicts()).isEqualTo(RunVerdict.HOLDS);
    assertThat(events(run, "outbox-failed")).isNotEmpty();
    assertThat(events(run, "told"))
        .extracting(event -> seconds(run, event))
        .noneMatch(second -> second > 1.5 && second < 4);
  }

  @Test
  void actorRestartedByItsSupervisorRecoversWhileTheNodeRunsOn() throws IOException {
    CompletedRun run = run(NOTES, "{ at = 2s, restart-actor = node-1 }");
    assertThat(run.verdicts().verdict()).as("%s", run.verdicts()).isEqualTo(RunVerdict.HOLDS);
    assertThat(recoveries(run)).hasSize(1);
    assertThat(events(run, "restarted")).isEmpty();
  }

  @Test
  void faultOfUserCodeIsRejectedForRealJvms() throws IOException {
    Script script = script(NOTES, "{ at = 2s, restart-actor = node-1 }");
    assertThatThrownBy(() -> ScenarioRunner.pattern(script, new ClusterStage(), 1))
        .isInstanceOf(WorldException.class)
        .hasMessageContaining("'restart-actor'", "--world sim");
  }

  @Test
  void idlePeriodIsRejectedForAWorkloadWithoutClients() {
    assertThatThrownBy(() -> script(NOTES, "{ at = 2s, idle = clients, for = 1h }"))
        .isInstanceOf(ScriptException.class)
        .hasMessageContaining("this workload has no clients");
  }

  @Test
  void reportDrawsAndExplainsTheFaults() throws IOException {
    Script script =
        script(
            NOTES,
            "{ at = 1s, empty-disk = node-1, for = 1s }, { at = 3s, outage = 3d, for = 1s }");
    var outcome = ScenarioRunner.play(script, STAGE, 1, folder, "again", line -> {});
    assertThat(Files.readString(Path.of(outcome.report())))
        .contains("give node-1 an empty disk, down for 1s at 1s", "down while its disk is replaced")
        .contains("outage of 3d, down for 1s at 3s", "outage of all nodes");
  }

  private Script script(String workload, String faults) throws IOException {
    Files.writeString(
        folder.resolve("test.conf"),
        "name = test, pattern = [any], story = any, %s, faults = [%s]".formatted(workload, faults));
    return Scripts.named("test", folder);
  }

  private CompletedRun run(String workload, String faults) throws IOException {
    CompletedRun run = ScenarioRunner.pattern(script(workload, faults), STAGE, 1);
    assertThat(run.result().notInjected()).isEmpty();
    return run;
  }

  private static List<TraceEvent> events(CompletedRun run, String what) {
    return run.result().recording().later().stream().filter(it -> it.what().equals(what)).toList();
  }

  /** Returns the recoveries of the notebook that a fault caused. */
  private static List<TraceEvent> recoveries(CompletedRun run) {
    return events(run, "recovered").stream()
        .filter(event -> event.text("book").equals("notes") && seconds(run, event) >= 1)
        .toList();
  }

  private static double seconds(CompletedRun run, TraceEvent event) {
    return (event.atMicros() - run.result().recording().zeroMicros()) / 1e6;
  }

  /** Returns the time between a node's first and last write, by the node's own clock. */
  private static Duration timestampRange(CompletedRun run, String node) {
    var writes = events(run, "written").stream().filter(it -> it.node().equals(node)).toList();
    assertThat(seconds(run, writes.getLast()))
        .as("the last write follows the restart")
        .isGreaterThan(3);
    return Duration.ofNanos(
        1_000 * (writes.getLast().number("date") - writes.getFirst().number("date")));
  }
}
