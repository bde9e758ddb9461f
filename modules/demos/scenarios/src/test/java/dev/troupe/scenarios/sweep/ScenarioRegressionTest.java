package dev.troupe.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.Overrides;
import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs scenarios with the rare combinations of faults with which sweeps have found bugs. */
@Tag("slow")
@Tag("sweep")
class ScenarioRegressionTest {

  @TempDir private static Path folder;

  /** The coordinator node-3 loses the hints for node-2 that its slow disk has not written. */
  @SimulationTest(seeds = 2)
  void coordinatorsCrashLeavesNoReplicaStale(long seed) throws IOException {
    check(
        seed,
        "down-for-a-while",
        """
        workload { keys = 10, rate = 100/s, clients = 30 }
        faults = [
          { at = 500ms, power-cut = node-2, for = 1500ms }
          { at = 1s, disk-slow = node-3, latency = 1s, for = 1s }
          { at = 1900ms, power-cut = node-3, for = 100ms }
        ]
        settle = 10s
        """);
  }

  @SimulationTest(seeds = 1)
  void requestsDuringAShutdownDoNotThrow(long seed) throws IOException {
    check(
        seed,
        "split-brain",
        """
        workload.rate = 500/s
        faults = [ { at = 200ms, leave = all } ]
        expect = [ linearizable-cas-register, members-agree ]
        """);
  }

  /** The isolated node-1 runs the singleton until it has downed itself. */
  @SimulationTest(seeds = 1)
  void restartedMajorityWaitsForTheLastOldMemberToExit(long seed) throws IOException {
    check(
        seed,
        "split-resolver",
        """
        faults = [
          { at = 2s, drop = { from = node-1, to = all }, for = 25s }
          { at = 2s, drop = { from = all, to = node-1 }, for = 25s }
          { at = 2s, kill = [node-2, node-3, node-4, node-5], for = 100ms }
        ]
        """);
  }

  @SimulationTest(seeds = 20)
  void minorityServesWritesSoonAfterAllItsNodesRestarted(long seed) throws IOException {
    check(
        seed,
        "split-store",
        """
        faults += { at = 8s, power-cut = [node-1, node-2], for = 4500ms }
        """);
  }

  /**
   * Two incarnations number their requests alike. Those of the second are dropped, while node-2
   * still replies to those of the first.
   */
  @SimulationTest(seeds = 1)
  void replyToAPreviousIncarnationAcknowledgesNothing(long seed) throws IOException {
    check(
        seed,
        "order-saga",
        """
        workload { rate = 50/s, clients = 100 }
        faults = [
          { at = 500ms, kill = [node-1, stock, payments, shipping], for = 50ms }
          { at = 500ms, disk-slow = node-2, latency = 1s, for = 2s }
          { at = 1400ms, kill = [node-1, stock, payments, shipping], for = 50ms }
          { at = 1700ms, drop = { from = all, to = node-2 }, for = 1s }
        ]
        """);
  }

  /** The journal needs all its nodes to bootstrap. */
  @SimulationTest(seeds = 1)
  void firstFaultComesAfterTheShopHasOpened(long seed) throws IOException {
    check(
        seed,
        "lost-home",
        """
        faults = [ { at = 0s, power-cut = node-2, for = 40s } ]
        """);
  }

  /** Only node-3 learns that node-2 has rejoined, and the journal needs one of the two. */
  @SimulationTest(seeds = 1)
  void nodeThatAFailedMemberAdmittedRejoinsSoon(long seed) throws IOException {
    check(
        seed,
        "lost-home",
        """
        faults = [
          { at = 1s, kill = node-2, for = 12s }
          { at = 13s, drop = { from = node-3, to = [node-1, node-4, node-5] }, for = 2s }
          { at = 13s, drop = { from = [node-1, node-4, node-5], to = node-2 }, for = 2s }
          { at = 13s, drop = { from = node-2, to = [node-1, node-4, node-5] }, for = 2s }
          { at = 15s, kill = node-3, for = 40s }
        ]
        """);
  }

  /**
   * The services of node-1 must run again before the second failure, or the two outages add up. The
   * faults begin after the journal's first {@code reconnect-timeout}, which delays any downing.
   */
  @SimulationTest(seeds = 2)
  void servicesRestartSoonAfterTheirNodeIsDowned(long seed) throws IOException {
    check(
        seed,
        "lost-home",
        """
        faults = [
          { at = 4s, kill = node-1, for = 12s }
          { at = 16s, drop = { from = node-3, to = [node-2, node-4, node-5] }, for = 2s }
          { at = 16s, drop = { from = [node-2, node-4, node-5], to = node-1 }, for = 2s }
          { at = 16s, drop = { from = node-1, to = [node-2, node-4, node-5] }, for = 2s }
          { at = 18s, kill = node-3, for = 40s }
        ]
        """);
  }

  /**
   * Adds the seed's random faults, as a sweep does. Timing decides which node the script crashes,
   * so a second run crashes node-3, whose loss delays the clients of seed 7007 the most.
   */
  @SimulationTest(seeds = 1, also = 7007)
  void shopFailsOverSoonAfterRandomFaults(long seed) throws IOException {
    String original = Files.readString(ScriptsTest.FOLDER.resolve("lost-home.conf"));
    for (String text : List.of(original, original.replace("crash = there", "crash = node-3"))) {
      check(seed, JobRegistry.swarmed(script("lost-home", text), seed));
    }
  }

  private static void check(long seed, String scenario, String overrides) throws IOException {
    String text = Files.readString(ScriptsTest.FOLDER.resolve(scenario + ".conf"));
    check(seed, script(scenario, Overrides.apply(text, overrides)));
  }

  /** Each script gets its own folder, because seeds can run in parallel. */
  private static Script script(String scenario, String text) throws IOException {
    Path own = Files.createTempDirectory(folder, scenario);
    Files.writeString(own.resolve(scenario + ".conf"), text);
    return Scripts.named(scenario, own);
  }

  private static void check(long seed, Script script) {
    var run = ScenarioRunner.pattern(script, SimulatedStage.fast(), seed);

    assertThat(run.result().notInjected()).isEmpty();
    assertThat(run.verdicts().checks())
        .filteredOn(check -> script.expect().contains(check.name()))
        .hasSameSizeAs(script.expect())
        .filteredOn(check -> check.verdict() != Verdict.HOLDS)
        .extracting(
            check -> "%s is %s: %s".formatted(check.name(), check.verdict(), check.detail()))
        .isEmpty();
  }
}
