package dev.troupe.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Verdict;
import dev.troupe.harness.script.Script;
import dev.troupe.reports.outcome.RunVerdict;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.ScenarioRunner;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.ScriptsTest;
import dev.troupe.scenarios.blackfriday.BlackFridayTest;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.scenarios.sweep.SeedOneRuns.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates every scenario with seed 1, and with the seeds that are kept beside its script. The
 * tests of particular scenarios share the runs with seed 1. {@code -Dscenarios=REGEX} selects
 * scenarios by name.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT) // each run is a separate simulation
@Tag("sweep")
class KeptSeedsTest {

  /** The fewest successful calls of each operation that count as real work. */
  private static final long MIN_CALLS = 5;

  /**
   * A twin must do at least this fraction of the pattern's work, so that it is not broken merely by
   * doing nothing. The twins that stall on purpose work for 1 s of their 16 s.
   */
  private static final long MAX_WORK_RATIO = 20;

  private static final Stage STAGE = SimulatedStage.fast();

  private record Sides(Side pattern, Side twin) {}

  static List<String> scenarios() {
    String wanted = System.getProperty("scenarios", ".*");
    return Scripts.names(ScriptsTest.FOLDER).stream().filter(it -> it.matches(wanted)).toList();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void patternHoldsTwinBreaksAndBothDoRealWork(String name) {
    conclusive(name);
  }

  /**
   * @param swarm whether the seed adds random faults to the script's
   */
  record Seed(String script, long seed, boolean swarm) {}

  /** A sweep with or without random faults may have kept a seed, so it is run both ways. */
  static List<Seed> keptSeeds() {
    var seeds = new ArrayList<Seed>();
    for (String name : scenarios()) {
      for (long seed : KeptSeeds.read(script(name))) {
        seeds.add(new Seed(name, seed, true));
        seeds.add(new Seed(name, seed, false));
      }
    }
    return seeds;
  }

  @ParameterizedTest(allowZeroInvocations = true) // -Dscenarios may select none
  @MethodSource("keptSeeds")
  void patternHoldsWithKeptSeeds(Seed seed) {
    assertHolds(seed);
  }

  static Stream<String> scenariosForRandomFaults() {
    return scenarios().stream().filter(name -> !isLoadTest(name));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("scenariosForRandomFaults")
  void patternHoldsWithRandomFaults(String name) {
    assertHolds(new Seed(name, 1, true));
  }

  private static void assertHolds(Seed seed) {
    Script written = script(seed.script());
    Script script = seed.swarm() ? JobRegistry.swarmed(written, seed.seed()) : written;
    var pattern = ScenarioRunner.pattern(script, STAGE, seed.seed()).verdicts();
    assertThat(pattern.verdict()).as("%s: %s", seed, pattern.checks()).isEqualTo(RunVerdict.HOLDS);
  }

  @Test
  void pushOnlyGossipBreaksOnlyDissemination() {
    Side twin = conclusive("rumour").twin();
    assertThat(twin.verdict("only-itself")).isNotEqualTo(Verdict.BROKEN);
    assertThat(twin.verdict("nobody-failed-needlessly")).isNotEqualTo(Verdict.BROKEN);
  }

  @Test
  void gossipWithoutTombstonesResurrectsMembersButAccusesNobody() {
    assertThat(conclusive("churn").twin().verdict("nobody-failed-needlessly"))
        .isNotEqualTo(Verdict.BROKEN);
  }

  @Test
  void forgedGossipIsRejectedOnlyWithSignatures() {
    Sides run = conclusive("poison");
    assertThat(run.pattern().figure("refused")).isPositive();
    assertThat(run.twin().verdict("within-budget")).isNotEqualTo(Verdict.BROKEN);
  }

  @Test
  void fixedTimeoutEvictsPausedNodesAndExceedsTheEvictionCap() {
    Side twin = conclusive("gc-pause").twin();
    assertThat(twin.verdict("nobody-failed-needlessly")).isEqualTo(Verdict.BROKEN);
    assertThat(twin.verdict("evictions-are-capped")).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void fixedTimeoutFlapsOnASlowNetwork() {
    assertThat(conclusive("jittery-network").twin().verdict("no-flapping"))
        .isEqualTo(Verdict.BROKEN);
  }

  @Test
  void sagaCompletesOrdersAndTheTwinsServicesStayIdempotent() {
    Sides run = conclusive("order-saga");
    assertThat(run.pattern().figure("completed")).isGreaterThan(100);
    assertThat(run.pattern().figure("undone-before-done")).isPositive();
    assertThat(run.twin().verdict("each-effect-once")).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void hintsAreReplayedAndQuorumWritesAreSafeWithoutThem() {
    Sides run = conclusive("down-for-a-while");
    assertThat(run.pattern().figure("hints-replayed")).isPositive();
    assertThat(run.twin().verdict("every-write-survives")).isEqualTo(Verdict.HOLDS);
    assertThat(run.twin().verdict("quorum-reads-see-writes")).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void cartsFilledOnBothSidesOfAPartitionBecomeSiblings() {
    assertThat(conclusive("shopping-cart").pattern().figure("siblings-read")).isPositive();
  }

  @Test
  void localReadsAreNotLinearizable() {
    assertThat(conclusive("torn-cluster").twin().verdict("linearizable-cas-register"))
        .isEqualTo(Verdict.BROKEN);
  }

  /** Three of five voters are a majority, so only a third slow voter delays a write. */
  @Test
  void writesStayFastWithTwoSlowVotersButNotWithThree() {
    Side pattern = conclusive("slow-voters").pattern();
    double none = pattern.figure("write-with-0-slow-p50-ms");
    assertThat(pattern.figure("write-with-1-slow-p50-ms")).isLessThan(3 * none);
    assertThat(pattern.figure("write-with-2-slow-p50-ms")).isLessThan(3 * none);
    assertThat(pattern.figure("write-with-3-slow-p50-ms")).isGreaterThan(10 * none);
  }

  private static Sides conclusive(String name) {
    Side pattern = pattern(name);
    assertHolds(name, pattern);
    Side twin = twin(name);
    pattern
        .work()
        .forEach(
            (operation, calls) ->
                assertThat(twin.work().get(operation))
                    .as("successful '%s' calls in the twin of %s", operation, name)
                    .isGreaterThanOrEqualTo(Math.max(MIN_CALLS, calls / MAX_WORK_RATIO)));
    assertThat(twin.checked().verdict())
        .as("the twin of %s: %s", name, twin)
        .isEqualTo(RunVerdict.BROKEN);
    return new Sides(pattern, twin);
  }

  private static void assertHolds(String name, Side pattern) {
    assertThat(pattern.checked().verdict())
        .as("the pattern of %s: %s", name, pattern)
        .isEqualTo(RunVerdict.HOLDS);
    assertThat(pattern.work())
        .allSatisfy(
            (operation, calls) ->
                assertThat(calls)
                    .as("successful '%s' calls in the pattern of %s", operation, name)
                    .isGreaterThanOrEqualTo(MIN_CALLS));
  }

  private static Side pattern(String name) {
    return SeedOneRuns.pattern(script(name));
  }

  private static Side twin(String name) {
    Script script = name.equals("black-friday") ? BlackFridayTest.withTwin() : script(name);
    assertThat(script.twin()).as("the twin of %s", name).isPresent();
    return SeedOneRuns.twin(script);
  }

  private static boolean isLoadTest(String name) {
    return name.endsWith("-under-fire");
  }

  private static Script script(String name) {
    return Scripts.named(name, ScriptsTest.FOLDER);
  }
}
