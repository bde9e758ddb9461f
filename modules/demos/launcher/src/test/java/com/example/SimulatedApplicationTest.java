package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.harness.world.WorldException;
import dev.troupe.launcher.Scenario;
import dev.troupe.scenarios.Scripts;
import dev.troupe.scenarios.stage.SimulatedStage;
import dev.troupe.scenarios.stage.Stage;
import dev.troupe.scenarios.sweep.SeedSweep;
import dev.troupe.simulation.ClusterCheck;
import dev.troupe.simulation.ClusterStage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SimulatedApplicationTest extends BothWorlds {
  @Override
  Stage stage() {
    return new SimulatedStage();
  }

  @Test
  void expectationThatChecksNothingIsInconclusive() {
    assertThat(run(Tally.class, ""))
        .contains("✓ nothing-lost", "? forgets-to-check", "inconclusive, it has checked nothing");
  }

  @Test
  void applicationThatRefusesEveryCallIsInconclusive() {
    assertThat(run(Tally.class, "settings.tally.mistake = refusal, expect = [nothing-lost]"))
        .contains("inconclusive, no call of a client has succeeded", "closed today");
  }

  @Test
  void exceptionInAnOperationIsReportedWithItsLine() {
    assertThat(run(Tally.class, "settings.tally.mistake = operation, expect = [nothing-lost]"))
        .containsPattern("✗ no-exceptions .*'add'.*in the operation, at .*Tally.java:\\d+");
  }

  @Test
  void exceptionInTheStageOfAnOperationIsReportedWithItsLine() {
    assertThat(run(Tally.class, "settings.tally.mistake = stage, expect = [nothing-lost]"))
        .containsPattern("✗ no-exceptions .*'add'.*in the stage.*Tally.java:\\d+");
  }

  @Test
  void wrappedTimeoutIsAnUnknownOutcome() {
    assertThat(run(Tally.class, "settings.tally.mistake = wrapper, expect = [nothing-lost]"))
        .contains("1 unknown", HOLDS);
  }

  @Test
  void operationThatNeverSucceedsIsInconclusive() {
    assertThat(run(Mirror.class, ""))
        .containsPattern("Calls of write: \\d+ succeeded, 0 rejected, 0 unknown")
        .contains(HOLDS);
    assertThat(run(Mirror.class, "settings.mirror.writes = off"))
        .containsPattern("inconclusive, none of the \\d+ calls of 'write' has succeeded");
  }

  @Test
  void operationThatNeverSucceedsAgainBreaksTheRun() {
    assertThat(run(Tally.class, "settings.tally.mistake = wedged, expect = [nothing-lost]"))
        .containsPattern("✗ application-recovers .*'add'.*wedged");
  }

  @Test
  void operationThatKeepsFailingOnOneNodeBreaksTheRun() {
    assertThat(run(Tally.class, "settings.tally.mistake = one-wedged, expect = [nothing-lost]"))
        .containsPattern("✗ application-recovers .*'add' on node-2.*wedged");
  }

  @Test
  void operationThatOneNodeHasNeverAnsweredBreaksTheRun() {
    String script = "settings.tally.mistake = one-never-answers, expect = [nothing-lost]";

    assertThat(run(Tally.class, script))
        .containsPattern("✗ application-recovers .*'add' on node-2.*no such actor")
        .contains("RejectedException");
  }

  @Test
  void operationThatOneNodeLeavesToTheOthersHolds() {
    assertThat(run(Tally.class, "settings.tally.mistake = one-refuses, expect = [nothing-lost]"))
        .contains(HOLDS);
  }

  @Test
  void operationThatSucceedsAgainAfterAMinuteHolds() {
    assertThat(run(Tally.class, "settings.tally.mistake = long-outage, expect = [nothing-lost]"))
        .contains(HOLDS);
  }

  @Test
  void lowRateStillTriesAHundredTurnsForAnOperation() {
    assertThat(run(Mirror.WithSetup.class, "workload.rate = 0.5/s, duration = 100s, settle = 60s"))
        .containsPattern("an error in the last 10\\d turns")
        .contains("Not called again after the faults: setup", HOLDS);
  }

  @Test
  void hundredTurnsConfirmAPassIfEachCallsEveryOperation() {
    assertThat(run(Tally.class, "duration = 40s, expect = [nothing-lost]"))
        .containsPattern("an error in the last 10\\d turns")
        .contains(HOLDS);
  }

  @Test
  void timeoutThatAnotherActorTurnsIntoAnErrorPreventsAPass() {
    assertThat(run(Rooms.class, "settings.rooms.event = silent-room"))
        .containsPattern("\\? application-recovers .*calls still fail.*r3");
  }

  @Test
  void timeoutsWhoseRetriesSucceedHold() {
    assertThat(run(Rooms.Retrying.class, "settings.rooms.event = lost-replies")).contains(HOLDS);
  }

  @Test
  void successOfAnEqualRequestInAnotherTurnIsNoRetry() {
    assertThat(run(TicketQueue.class, "settings.tickets.mode = one-of-four-is-stuck"))
        .containsPattern("\\? application-recovers .*calls still fail");
  }

  @ParameterizedTest
  @ValueSource(strings = {"answers-when-served", "answers-at-once", "limits-the-queue"})
  void applicationThatSustainsOnlyTheRateOfItsScriptHolds(String mode) {
    String script = "workload.rate = 0.5/s, settings.tickets.mode = " + mode;

    assertThat(run(TicketQueue.class, script)).contains(HOLDS);
  }

  @Test
  void rareTimeoutsThatGoOnPreventAPassAtALowRate() {
    String script = "workload.rate = 1/s, settings.tickets.mode = ";

    assertThat(run(TicketQueue.class, script + "one-of-thirty-is-stuck"))
        .containsPattern("\\? application-recovers .*calls still fail");
    assertThat(run(TicketQueue.class, script + "one-reply-is-lost")).contains("3 unknown", HOLDS);
  }

  @Test
  void secondAuditHasTheWholeTimeToSettle() {
    assertThat(run(Rooms.class, "settings.rooms.event = late-expiry")).contains(HOLDS);
  }

  @Test
  void secondAuditOfAClusterCheckHasTheWholeRecoveryTimeout() {
    var check =
        ClusterCheck.of(Rooms.class)
            .config("rooms.event = late-expiry")
            .without(ClusterStage.values());

    assertThatNoException().isThrownBy(() -> check.run(1));
  }

  @Test
  void operationThatEndsInRejectionsIsInconclusiveWithAdvice() {
    assertThat(run(Tally.class, "settings.tally.mistake = sold-out, expect = [nothing-lost]"))
        .containsPattern("\\? application-recovers .*sold out.*return the refusal as its result")
        .doesNotContain("✗");
  }

  @Test
  void operationThatIsCalledOnlyAtFirstIsNamedAndHolds() {
    assertThat(run(Mirror.WithSetup.class, ""))
        .contains("Not called again after the faults: setup", HOLDS);
  }

  @Test
  void clusterCheckFailsAnOperationThatNeverSucceedsAgain() {
    assertThatThrownBy(() -> checkWithoutFaults("wedged").run(1))
        .hasMessageContainingAll("'application-recovers' is broken", "'add'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flaky", "sold-out"})
  void clusterCheckFailsAtTheFirstStageAfterWhichCallsKeepFailing(String mistake) {
    var laterStage = new AtomicBoolean();
    var check = checkWithoutFaults(mistake).stage("LATER", _ -> laterStage.set(true));

    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll("'application-recovers' is inconclusive", "add(");
    assertThat(laterStage).isFalse();
  }

  @Test
  void clusterCheckRepeatsAnUnansweredRequestOnlyAfterItsLastStage() {
    var laterStage = new AtomicBoolean();
    var check = checkWithoutFaults("one-request-wedged").stage("LATER", _ -> laterStage.set(true));

    assertThatThrownBy(() -> check.run(1))
        .hasMessageContainingAll("'application-recovers' is inconclusive", "sent again", "add(7)");
    assertThat(laterStage).isTrue();
  }

  @Test
  void clusterCheckFailsAnApplicationThatEndsItsActorSystem() {
    assertThatThrownBy(() -> checkWithoutFaults("terminate").run(1))
        .hasMessageContainingAll("'no-exceptions' is broken", "ended its actor system");
  }

  private static ClusterCheck checkWithoutFaults(String mistake) {
    return ClusterCheck.of(Tally.Lenient.class)
        .config("tally.mistake = " + mistake)
        .without(ClusterStage.values())
        .stage("WORK", sim -> sim.runFor(Duration.ofSeconds(20)));
  }

  @Test
  void jobThatIsRepeatedWithItsKeyHolds() {
    String script = "faults = [ { when = charged, nth = 5, kill = there, for = 1s } ]";

    assertThat(run(Charges.class, script)).contains(HOLDS);
  }

  @Test
  void jobThatOutlastsTheTimeToSettleIsInconclusive() {
    assertThat(run(Charges.class, "settings.charges.mistake = slow, settle = 20s"))
        .containsPattern("\\? application-recovers .*waiting for .*job");
  }

  @Test
  void expectationOnAReadThatIsNotAuditedIsBroken() {
    assertThat(run(Mirror.Unaudited.class, ""))
        .containsPattern("✗ vacuous .*the audit does not read 'forgotten'");
  }

  @Test
  void sweepSerializesMessages() {
    var scenario =
        load(Tally.class, "settings.tally.mistake = serializer, expect = [nothing-invented]");

    assertThatThrownBy(() -> scenario.simulate(1)).hasMessageContainingAll("no-exceptions", "Add");
  }

  @Test
  void sweepFindsASecondWriterThatAnEarlyFaultWouldExcuse() {
    String script =
        "faults = [ { at = 0s, pause = node-3, for = 100ms } ], settings.diary.mistake = same-id";

    assertThatThrownBy(() -> load(Diary.class, script).simulate(2))
        .hasMessageContainingAll("seed -1", "without any fault", "another actor");
  }

  @Test
  void sweepWithoutRandomFaultsFindsThatWriterToo() {
    String text =
        "faults = [ { at = 0s, pause = node-3, for = 100ms } ], settings.diary.mistake = same-id";
    var script = Scripts.named(Runs.file(folder, Diary.class, text).toString(), folder);

    var outcome =
        new SeedSweep(script, false)
            .run(List.of(0L).iterator(), 1, folder.resolve("seeds.jsonl"), it -> {});

    assertThat(outcome.broken()).containsOnlyKeys(-1L);
    assertThat(outcome.held()).isOne();
  }

  @Test
  void sweepIsInconclusiveIfNoSeedInjectsAFault() {
    String script =
        "faults = [ { when = %s, pause = there, for = 1s } ], expect = [nothing-invented]";

    load(Tally.class, script.formatted("counted")).simulate(2);
    assertThatThrownBy(() -> load(Tally.class, script.formatted("countd")).simulate(2))
        .hasMessageContainingAll("inconclusive", "no seed injected the fault", "countd");
  }

  @Test
  void scenarioWithFurtherSettingsRunsTheKeptSeeds() throws IOException {
    var scenario = load(Tally.class, "expect = [forgets-to-check]");
    Files.writeString(folder.resolve("test.seeds"), "7007\n");

    assertThatThrownBy(() -> scenario.withSettings("tally.mistake = none").simulate(1))
        .hasMessageContaining("could not decide in 2 of 2 seeds");
  }

  @Test
  void clusterCheckPassesAnApplicationThatListsNoVoters() {
    assertThatNoException().isThrownBy(() -> ClusterCheck.of(Mirror.class).run(1));
  }

  @Test
  void inconclusiveSweepNamesWhatTheApplicationWaitedFor() {
    Scenario scenario = load(Charges.class, "settings.charges.mistake = slow, settle = 20s");

    assertThatThrownBy(() -> scenario.simulate(1))
        .hasMessageContainingAll("is inconclusive", "application-recovers: ", "waiting for");
  }

  private Scenario load(Class<?> workload, String script) {
    return Scenario.load(Runs.file(folder, workload, script).toString());
  }

  @Test
  void readOfTheRealClockIsReportedWithItsLine() {
    assertThat(run(Tally.class, "settings.tally.mistake = clock, expect = [nothing-lost]"))
        .containsPattern("reads the real clock with java.time.Instant.now, at .*Tally.java:\\d+")
        .contains(HOLDS);
  }

  @Test
  void staticFieldWithTheSettingsOfAnEarlierScriptIsRefused() {
    assertThat(run(Reloading.Static.class, "settings.reloading.greeting = ahoy")).contains(HOLDS);

    assertThatThrownBy(() -> run(Reloading.Static.class, "settings.reloading.greeting = hello"))
        .isInstanceOf(WorldException.class)
        .hasMessageContainingAll("Reloading$Settings", "reloading.greeting", "static");
  }

  @Test
  void applicationThatNeverServesNamesTheFailingRead() {
    assertThatThrownBy(() -> run(Tally.class, "settings.tally.mistake = silence"))
        .isInstanceOf(WorldException.class)
        .hasMessageContainingAll("count() on node-1", "TimeoutException");
  }

  @Test
  void nodeThatDoesNotServeAfterTheFaultsBreaksTheRun() {
    String script =
        """
        faults = [ { at = 1s, reconfigure = node-2, settings.tally.mistake = silence, for = 1s } ]
        settle = 30s
        expect = [ nothing-invented ]
        """;

    assertThat(run(Tally.class, script))
        .containsPattern("✗ application-recovers .*count\\(\\) on node-2")
        .contains("? nothing-invented");
  }

  @Test
  void retriedCallsSucceedAfterAnOutageOfAllNodes() {
    String script = "faults = [ { at = 1s, kill = all, for = 3s } ], expect = [all-answered]";

    assertThat(run(RetriedTally.class, script)).contains(HOLDS);
  }

  @Test
  void retriedCallThatNeverSucceedsBreaksTheRun() {
    assertThat(run(RetriedTally.class, "settings.tally.mistake = refusal, settle = 5s"))
        .containsPattern("✗ application-recovers .*the retried call add.*closed today");
  }

  @Test
  void summaryReplacesTheTextOfAChecker() {
    assertThat(run(RetriedTally.class, "expect = [summarized]"))
        .contains("100% in my words", HOLDS);
  }

  @Test
  void equalViolationsAreShownOnce() {
    assertThat(run(RetriedTally.class, "expect = [repeats-itself]"))
        .contains("3 of 3 checks failed")
        .containsOnlyOnce("the same");
  }

  @Test
  void faultsOfUserCodeReachTheCodeThatIsWrapped() {
    String script =
        """
        faults = [ { at = 1s, callback-throws = all, for = 1s }, { at = 3s, restart-actor = all } ]
        expect = [ nothing-lost ]
        """;

    assertThat(run(Tally.class, script)).contains("✗ nothing-lost").doesNotContain("no-exceptions");
    assertThat(run(Notes.class, script.replace("nothing-lost", "named-like-the-script")))
        .contains("? faults-played", "UserCode.in(system)");
  }

  @Test
  void failedTestNamesTheFaultsCallsAndMessagesThatAreNeeded() {
    var scenario = load(Tally.class, "expect = [nothing-lost]");

    assertThatThrownBy(() -> scenario.simulate(10))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("1 fault", "1 request", "1 were added, but the nodes count 0")
        .hasMessageFindingMatch("add\\(\\d+\\) on node-\\d succeeded")
        .hasMessageFindingMatch("sends Add\\(amount=[1-9]\\d*\\) to tally@node-\\d")
        .hasMessageFindingMatch("troupe run \\S+-small.conf --world sim --seed \\d+ --no-swarm");
  }

  @Test
  void clusterCheckAuditsTheSameClassWithoutAdvice() {
    var check = ClusterCheck.of(Tally.class);
    Stream.of(ClusterStage.values()).forEach(check::without);
    check.stage(
        "RESTART",
        sim -> {
          sim.runFor(Duration.ofSeconds(20));
          sim.node("n2").kill();
          sim.node("n2").restart();
        });

    assertThatThrownBy(() -> check.run(1))
        .hasMessageContaining("'nothing-lost' is broken")
        .hasMessageNotContaining("Remedy");
  }
}
