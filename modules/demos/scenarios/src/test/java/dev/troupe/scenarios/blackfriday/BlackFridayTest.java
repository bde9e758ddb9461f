package dev.troupe.scenarios.blackfriday;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.RunResult;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.stage.SimulatedStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates the README's scenario once. Each check has its own test, which is the killer of a
 * mutant.
 */
@Tag("slow")
public class BlackFridayTest {

  private static final Script SCRIPT = Scripts.named("black-friday", ScriptsTest.FOLDER);

  private static RunResult run;

  /** The shipped script omits its twin, which would double a new user's wait. */
  public static Script withTwin() {
    try {
      Path file = Files.createTempDirectory(Path.of("target"), "twin").resolve("black-friday.conf");
      String twin = "twin { of = hints, must-break = every-replica-has-the-cart }";
      Files.writeString(file, Files.readString(SCRIPT.source()) + twin);
      return Scripts.named(file.toString(), ScriptsTest.FOLDER);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @BeforeAll
  static void simulate() {
    run = ScenarioRunner.pattern(SCRIPT, SimulatedStage.fast(), 1).verdicts();
  }

  @Test
  void heartbeatsResume() {
    assertNotBroken("heartbeats-resume");
  }

  @Test
  void phiDetectsTheCrash() {
    assertNotBroken("phi-detects-the-crash");
  }

  @Test
  void gossipTracksTheNode() {
    assertNotBroken("gossip-tracks-the-node");
  }

  @Test
  void everyReplicaHasTheCart() {
    assertNotBroken("every-replica-has-the-cart");
  }

  @Test
  void sagasFailOver() {
    assertNotBroken("sagas-fail-over");
  }

  @Test
  void paymentsMatchOrders() {
    assertNotBroken("payments-match-orders");
  }

  @Test
  void runIsConclusive() {
    assertThat(run.verdict()).as("%s", run).isEqualTo(RunVerdict.HOLDS);
  }

  @Test
  void storyTellsEachPatternInOrder() {
    assertThat(String.join("\n", run.story()))
        .containsSubsequence(
            "Its heartbeats stop",
            "Phi crosses the threshold",
            "Gossip marks",
            "recover from their events",
            "Hints have piled up",
            "rejoins",
            "The audit reads")
        .containsSubsequence("kept as a hint", "is started again", "The hints are replayed")
        .hasLineCount(11);
  }

  /** A read that repairs replicas would let the audit itself make up for the missing hints. */
  @ParameterizedTest
  @ValueSource(ints = {46, 47, 48, 49})
  void cartsAreIncompleteWithoutHints(int charge, @TempDir Path folder) throws IOException {
    String text = Files.readString(withTwin().source()).replace("nth = 48", "nth = " + charge);

    RunResult twin = ScenarioRunner.twin(script(folder, text), SimulatedStage.fast(), 1).verdicts();

    assertThat(check(twin, "every-replica-has-the-cart").verdict()).isEqualTo(Verdict.BROKEN);
  }

  /** This is the script that 0.6.0 shipped, except that it has the default time to settle. */
  @ParameterizedTest
  @ValueSource(ints = {20, 45})
  void sagasOfAnEarlierScriptMoveDuringItsOutage(int seconds, @TempDir Path folder)
      throws IOException {
    String script = shortened(seconds).replace("kind = shopping", "kind = black-friday");

    RunResult result = simulate(folder, script.replaceAll("settle .*", ""));

    assertThat(result.verdict()).as("%s", result).isEqualTo(RunVerdict.HOLDS);
    assertThat(check(result, "sagas-fail-over").detail()).doesNotContain("restarted node");
    assertThat(result.story()).noneMatch(it -> it.contains("recover from their events, on node-1"));
  }

  /** The node is back so soon that it gets some of its sagas again. */
  @ParameterizedTest
  @ValueSource(ints = {7, 8, 10})
  void earlierScriptWithAShortOutageHolds(int seconds, @TempDir Path folder) throws IOException {
    assertHolds(folder, shortened(seconds).replace("kind = shopping", "kind = black-friday"));
  }

  @Test
  void checkOfTheFailoverIsInconclusiveIfNoSagaMoves(@TempDir Path folder) throws IOException {
    RunResult result = simulate(folder, shortened(20));

    assertThat(check(result, "sagas-fail-over").verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.story()).anyMatch(it -> it.contains("recover from their events, on node-1"));
  }

  @Test
  void storyOmitsTheEffectsOfALaterFault(@TempDir Path folder) throws IOException {
    String script =
        """
        nodes = 3
        workload { kind = shopping, rate = 1/s }
        faults = [
          { at = 4s, kill = node-1, for = 200ms }
          { at = 35s, partition = { between = node-1, and = all }, for = 12s }
        ]
        expect = [ payments-match-orders ]
        """;

    assertThat(String.join("\n", simulate(folder, script).story()))
        .containsSubsequence("node-1 is killed", "Another fault begins", "The audit reads")
        .doesNotContain("Gossip marks");
  }

  /** Kills node-1 as early as the script of 0.6.0 did. */
  private static String shortened(int seconds) throws IOException {
    return Files.readString(SCRIPT.source())
        .replace("nth = 48", "nth = 28")
        .replace("for = 55s", "for = %ds".formatted(seconds));
  }

  /** Only the built-in workload has conditions that are not trace events. */
  @Test
  void workloadHoldsAsAUsersClass(@TempDir Path folder) throws IOException {
    String script =
        Files.readString(SCRIPT.source())
            .replace("kind = shopping", "kind = " + ShopWorkload.class.getName())
            .replaceAll("reached .*", "reached = [ refunded ]");

    assertHolds(folder, script);
  }

  private static void assertHolds(Path folder, String script) throws IOException {
    RunResult result = simulate(folder, script);
    assertThat(result.verdict()).as("%s", result).isEqualTo(RunVerdict.HOLDS);
  }

  private static RunResult simulate(Path folder, String text) throws IOException {
    return ScenarioRunner.pattern(script(folder, text), SimulatedStage.fast(), 1).verdicts();
  }

  private static Script script(Path folder, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("black-friday.conf"), text);
    return Scripts.named(file.toString(), ScriptsTest.FOLDER);
  }

  private static CheckResult check(RunResult result, String name) {
    return result.checks().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
  }

  /** A mutant that only makes the check inconclusive must not count as caught. */
  private static void assertNotBroken(String name) {
    CheckResult check = check(run, name);
    assertThat(check.verdict()).as(check.detail()).isNotEqualTo(Verdict.BROKEN);
  }
}
