package com.example;

import static com.example.BothWorlds.HOLDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run must not pass while one of many entities is stuck, and must pass if all have recovered. */
@Tag("slow")
class StuckEntityTest {
  @TempDir Path folder;

  private String run(Class<?> workload, String script) {
    return Runs.summary(new SimulatedStage(), folder, workload, script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stuck", "never-answers"})
  void entityThatKeepsFailingAmongHealthyOnesBreaksTheRun(String mistake) {
    assertThat(run(Wallets.class, Wallets.SCRIPT + mistake))
        .containsPattern("✗ application-recovers .*'pay' with wallet = \"w7\".*no reply");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "closed", "slow-failover"})
  void entitiesThatAllAnswerAgainHold(String mistake) {
    assertThat(run(Wallets.class, Wallets.SCRIPT + mistake))
        .contains("that answered again: 20", HOLDS)
        .doesNotContain("Not called again");
  }

  @Test
  void lowRateStillReachesEachListedEntity() {
    String script =
        "workload.rate = 2/s, duration = 200s, settle = 30s, settings.wallets.mistake = ";

    assertThat(run(Wallets.class, script + "none"))
        .contains(HOLDS)
        .doesNotContain("Not called again");
  }

  /** A stuck entity behind a listed one looks the same, such as a product that a wallet buys. */
  @ParameterizedTest
  @ValueSource(strings = {"large-waits", "flaky"})
  void callsThatKeepTimingOutPreventAPassEvenIfEachListedEntityAnswers(String mistake) {
    assertThat(run(Wallets.class, Wallets.SCRIPT + mistake))
        .containsPattern("\\? application-recovers .*calls still fail")
        .doesNotContain("✗", HOLDS);
  }

  /** With this seed, over 400 turns in a row do not pay into the stuck wallet. */
  @Test
  void luckyTurnsDoNotOutweighEarlierTimeouts() {
    String script = "settings.wallets.mistake = never-answers, duration = 3s";

    assertThat(run(Wallets.Computed.class, script))
        .containsPattern("\\? application-recovers .*calls still fail.*w7");
  }

  @ParameterizedTest
  @ValueSource(classes = {Wallets.Computed.class, Wallets.Sampled.class})
  void stuckEntityOutsideTheFixedListPreventsAPass(Class<? extends Wallets> workload) {
    assertThat(run(workload, Wallets.SCRIPT + "stuck"))
        .containsPattern("\\? application-recovers .*calls still fail.*w7.*no reply")
        .doesNotContain(HOLDS);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {Wallets.Computed.class, Wallets.Sampled.class, Wallets.ReturningRefusals.class})
  void entityOutsideTheFixedListThatKeepsAnsweringWithAnErrorPreventsAPass(
      Class<? extends Wallets> workload) {
    assertThat(run(workload, Wallets.SCRIPT + "locked"))
        .containsPattern("\\? application-recovers .*w7.*a transfer is in progress")
        .doesNotContain(HOLDS);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        SeldomWallet.Once.class,
        SeldomWallet.TwiceBeforeTheAudit.class,
        SeldomWallet.TwiceAfterTheAudit.class,
        SeldomWallet.OnlyBeforeTheAudit.class,
        SeldomWallet.Regular.class,
        SeldomWallet.OneVisit.class,
        SeldomWallet.ListedAndEarly.class
      })
  void seldomEntityThatHasFailedMustAnswerEvenIfNoTurnChoosesItAgain(
      Class<? extends Wallets> workload) {
    String script = "errors, faults = [ { at = 1s, pause = node-3, for = 1s } ]";

    assertThat(run(workload, Wallets.SCRIPT + script))
        .containsPattern("\\? application-recovers .*sent again.*w7.*insufficient funds")
        .doesNotContain(HOLDS);
  }

  @Test
  void seldomEntityThatHasFailedOnlyDuringAFaultMustAnswerToo() {
    String script = "errors, faults = [ { at = 3s, kill = node-3, for = 33s } ]";

    assertThat(run(SeldomWallet.OnlyBeforeTheAudit.class, Wallets.SCRIPT + script))
        .containsPattern("\\? application-recovers .*sent again.*w7")
        .doesNotContain(HOLDS);
  }

  /** Each node has its own lock, so the script has only one. */
  @Test
  void repeatThatRepairsAnEntityDoesNotHideItsLaterFailures() {
    assertThat(run(SeldomWallet.UnlockedByARetry.class, Wallets.SCRIPT + "errors, nodes = 1"))
        .containsPattern("\\? application-recovers .*turn 35\\d .*sent again.*w7")
        .doesNotContain(HOLDS);
  }

  @Test
  void seldomEntityThatHasRecoveredHoldsEvenIfNoTurnChoosesItAgain() {
    assertThat(run(SeldomWallet.OnlyBeforeTheAudit.class, Wallets.SCRIPT + "outage"))
        .containsPattern("were sent again and answered: [1-9]")
        .contains(HOLDS);
  }

  @Test
  void seldomEntityThatAnswersAgainLateHolds() {
    assertThat(run(SeldomWallet.TwiceAfterTheAudit.class, Wallets.SCRIPT + "slow-failover"))
        .contains("2 unknown", HOLDS);
  }

  @Test
  void refusalsHoldOnceTheOperationReturnsThemAsItsResult() {
    assertThat(run(Wallets.Declining.class, Wallets.SCRIPT + "none"))
        .containsPattern("\\? application-recovers .*insufficient funds.*refusal as its result")
        .doesNotContain("✗", HOLDS);
    assertThat(run(Wallets.ReturningRefusals.class, Wallets.SCRIPT + "none")).contains(HOLDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "closed"})
  void passWithoutAFixedListSaysHowManyTurnsHadNoFailure(String mistake) {
    assertThat(run(Wallets.Computed.class, Wallets.SCRIPT + mistake))
        .containsPattern("No request timed out or ended in an error in the last [34]\\d\\d turns")
        .contains(HOLDS);
  }

  @Test
  void entityOutsideTheFixedListThatAnswersAgainLateHolds() {
    assertThat(run(Wallets.Computed.class, Wallets.SCRIPT + "slow-failover")).contains(HOLDS);
  }

  @Test
  void entityThatAnswersOnlyWithErrorsIsInconclusiveWithAdvice() {
    assertThat(run(Wallets.class, Wallets.SCRIPT + "errors"))
        .containsPattern("\\? application-recovers .*w7.*return the refusal as its result")
        .doesNotContain("✗");
  }

  /** With this seed, no turn before the first audit pays into the wallet. */
  @Test
  void entityThatOnlyFurtherTurnsChooseMustAnswerToo() {
    assertThat(run(Wallets.class, "settings.wallets.mistake = errors, duration = 3s"))
        .containsPattern("\\? application-recovers .*'pay' with wallet = \"w7\"")
        .doesNotContain(HOLDS);
  }

  @Test
  void entityWhoseNumberIsThatOfItsTurnMustAnswerToo() {
    assertThat(run(Wallets.InTurn.class, "settings.wallets.mistake = errors, duration = 3s"))
        .containsPattern("application-recovers .*'pay' with its argument = 7")
        .doesNotContain(HOLDS);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {Wallets.Rare.class, Wallets.RareAndFirst.class, Wallets.RareAfterRejection.class})
  void entityWhoseOnlyCallFailsAfterTheFaultsPreventsAPass(Class<? extends Wallets> workload) {
    assertThat(run(workload, Wallets.SCRIPT + "errors"))
        .containsPattern("\\? application-recovers .*'pay' with wallet = \"w7\"")
        .doesNotContain(HOLDS, "Not called again");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        Wallets.SCRIPT + "declines",
        "settings.wallets.mistake = none, duration = 10s, workload.rate = 1/s"
      })
  void numberOfATurnIsNotAwaitedAsAnEntity(String script) {
    assertThat(run(Wallets.Numbered.class, script))
        .contains(HOLDS)
        .doesNotContain("Not called again");
  }

  @Test
  void declinedRequestWhoseNumberIsThatOfAnEntityHolds() {
    assertThat(
            run(Wallets.ManyNumbered.class, "settings.wallets.mistake = declines, duration = 3s"))
        .contains(HOLDS);
  }

  @Test
  void entitiesThatAreNotCalledAgainAreCountedAndHold() {
    assertThat(run(Wallets.Retired.class, Wallets.SCRIPT + "none"))
        .containsPattern("Not called again after the faults: .*read with 1 value of its argument")
        .contains(HOLDS);
  }

  @Test
  void entityThatIgnoresARepeatedRequestPreventsAPass() {
    assertThat(run(Orders.class, Orders.SCRIPT + "silent"))
        .containsPattern("\\? application-recovers .*sent again.*place.*Timeout")
        .doesNotContain("✗", HOLDS);
  }

  @Test
  void exceptionThatARepeatedRequestCausesBreaksTheRun() {
    assertThat(run(Orders.class, Orders.SCRIPT + "throws"))
        .containsPattern("✗ no-exceptions .*this order exists")
        .contains("were sent again and answered: 0 of");
  }

  /** Either passivation repairs it during the same audit, or a later stage does. */
  @ParameterizedTest
  @ValueSource(ints = {100, 100_000})
  void clusterCheckFindsAStuckEntityBeforeARestartRepairsIt(int idleTurns) {
    assertThatThrownBy(() -> checkWithALaterRestart("locks.turns = " + idleTurns).run(1))
        .hasMessageContainingAll("'application-recovers' is inconclusive", "sent again", "use(70)")
        .hasMessageContaining("raise the check's recoveryTimeout");
  }

  @Test
  void neitherAuditsNorInvariantsOfAClusterCheckSeeARepeatedRequest() {
    var runs = new ArrayList<Simulation>();
    var check =
        checkWithALaterRestart("locks.turns = 0")
            .onStart(runs::add)
            .onStart(sim -> sim.always("no repeat", () -> sim.timesReached("repeated") == 0));

    check.run(1);

    assertThat(runs).map(it -> it.timesReached("repeated")).containsExactly(1L, 1L);
  }

  @Test
  void replayThatTakesAnotherCourseIsNoPass() {
    var runs = new AtomicInteger();
    var check =
        ClusterCheck.of(MemoryLocks.class)
            .config("locks.turns = 0")
            .without(ClusterStage.values())
            .stage("WORK", sim -> sim.runFor(Duration.ofSeconds(20L * runs.incrementAndGet())));

    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll("not when the seed was replayed", "static fields");
  }

  private static ClusterCheck checkWithALaterRestart(String settings) {
    return ClusterCheck.of(MemoryLocks.class)
        .config(settings)
        .without(ClusterStage.values())
        .stage("WORK", sim -> sim.runFor(Duration.ofSeconds(20)))
        .stage("MORE_WORK", sim -> sim.runFor(Duration.ofSeconds(20)))
        .stage(
            "RESTART",
            sim -> {
              sim.nodes().forEach(SimulatedNode::kill);
              sim.nodes().forEach(SimulatedNode::restart);
            });
  }
}
