package dev.troupe.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Fault.At;
import dev.troupe.harness.script.Fault.Link;
import dev.troupe.harness.script.Fault.Roll;
import dev.troupe.harness.script.Fault.When;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Target;
import dev.troupe.harness.script.Target.Node;
import dev.troupe.harness.script.Target.Role;
import dev.troupe.harness.script.Workload;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The engine in a world without nodes. The first leader is node-1, elected when nodes start. */
@Timeout(30)
class RunTest {

  private static final Target LEADER = new Role("leader");
  private static final Target FOLLOWERS = new Role("followers");

  @TempDir Path folder;

  private final FakeWorld world = FakeWorld.virtualTime("node-1", "node-2", "node-3", "ledger");
  private final FakeClients clients = new FakeClients();
  private final List<String> progress = new ArrayList<>();
  private Duration duration = Duration.ZERO;

  @BeforeEach
  void nodeOneIsElected() {
    world.startTakes(Duration.ofSeconds(4));
    world.emitAfter(Duration.ofSeconds(5), "node-1", "leader-elected", "generation", 1L);
  }

  @Test
  void membersAreUpWhenTheLastOneIs() {
    for (String node : List.of("node-1", "node-2", "ledger")) {
      world.emitAfter(Duration.ofSeconds(2), node, "member-up");
    }
    world.emitAfter(Duration.ofSeconds(2), "node-1", "member-up"); // restarted: still three of four
    world.emitAfter(Duration.ofSeconds(3), "node-3", "member-up");
    world.emitAfter(Duration.ofMillis(3500), "node-3", "member-up");
    Run.Result result = play();
    assertThat(result.membersUp()).contains(Duration.ofSeconds(3));
    assertThat(result.ready()).isEqualTo(Duration.ofSeconds(4));
    assertThat(progress)
        .contains("members up after 3.0 s, ready after 4.0 s, node-1 leads; clients begin");
  }

  @Test
  void timedFaultStartsRelativeToTheClientsAndHealsAfterItsDuration() {
    Run.Result result = play(at(3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 5));
    assertThat(world.deeds())
        .containsExactly("4.0 start", "8.0 pause node-1", "13.0 resume node-1");
    assertThat(result.ready()).isEqualTo(Duration.ofSeconds(4));
    assertThat(result.membersUp()).as("no node spoke of membership").isEmpty();
    assertThat(result.notInjected()).isEmpty();
    var fault = result.recording().faults().getFirst();
    assertThat(fault.startNanos() - result.recording().zeroNanos()).isEqualTo(3_000_000_000L);
    assertThat(fault.endNanos() - fault.startNanos()).isEqualTo(5_000_000_000L);
    assertThat(fault.from()).isEqualTo("node-1");
  }

  @Test
  void clockJumpPersistsAndDriftEnds() {
    var jump = new Fault.OnNodes(FOLLOWERS, new ClockJump(Duration.ofSeconds(-30)));
    var once = new Fault(new At(Duration.ofSeconds(1)), jump, Optional.empty(), 0);
    Run.Result result = play(once, at(2, new Fault.OnNodes(LEADER, new ClockDrift(1.05)), 3));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 jump node-2 PT-30S",
            "6.0 jump node-3 PT-30S",
            "7.0 drift node-1 1.05",
            "10.0 drift node-1 1.0");
    assertThat(result.notInjected()).isEmpty();
    assertThat(result.recording().faults())
        .extracting(fault -> fault.kind() + " " + fault.from())
        .containsExactly("JUMP node-2", "JUMP node-3", "DRIFT node-1");
  }

  @Test
  void diskIsReplacedWhileItsNodeIsDown() {
    Run.Result result =
        play(
            at(1, new Fault.OnNodes(new Node(2), DiskChange.BACKUP), 0),
            at(2, new Fault.OnNodes(new Node(2), DiskChange.OLD_DISK), 1));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 backup-disk node-2",
            "7.0 crash node-2",
            "7.0 old-disk node-2",
            "8.0 restart node-2");
    assertThat(result.recording().faults())
        .extracting(fault -> fault.kind().name())
        .containsExactly("BACKUP_DISK", "OLD_DISK");
  }

  @Test
  void oldDiskWithoutABackupIsReportedAndLeavesTheNodeRunning() {
    Run.Result result = play(at(2, new Fault.OnNodes(new Node(2), DiskChange.OLD_DISK), 1));
    assertThat(world.deeds()).containsExactly("4.0 start");
    assertThat(result.notInjected()).singleElement().asString().contains("node-2 has no backup");
  }

  @Test
  void overlappingIdlePeriodsAndCallbackFaultsEndWithTheLastOne() {
    var hang = new Fault.OnNodes(new Node(1), UserCodeFault.CALLBACK_HANGS);
    play(at(1, new Fault.Idle(), 2), at(2, new Fault.Idle(), 2), at(5, hang, 2), at(6, hang, 2));
    assertThat(world.deeds())
        .filteredOn(deed -> deed.endsWith("false"))
        .containsExactly("9.0 idle false", "13.0 callback-hangs node-1 false");
  }

  @Test
  void leaveIsRequestedOnce() {
    var leave =
        new Fault(
            new At(Duration.ofSeconds(1)),
            new Fault.OnNodes(LEADER, ProcessFault.LEAVE),
            Optional.empty(),
            0);
    Run.Result result = play(leave);
    assertThat(world.deeds()).containsExactly("4.0 start", "6.0 leave node-1");
    assertThat(result.notInjected()).isEmpty();
  }

  @Test
  void clientsContinueAfterTheLastFaultAndAreStoppedOnce() {
    Run.Result result = play(at(3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 5));
    assertThat(clients.told).containsExactly("begin", "finish");
    assertThat(result.settled()).isTrue();
    assertThat(result.recording().duration()).isGreaterThan(Duration.ofSeconds(9));
  }

  @Test
  void tracePointTriggersOnceAtItsNthEvent() {
    world.emitAfter(Duration.ofMillis(4_500), "node-1", "batch-half-sent");
    for (int second = 1; second <= 9; second++) {
      world.emitAfter(Duration.ofSeconds(5 + second), "node-1", "batch-half-sent");
    }
    play(when("batch-half-sent", 3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1));
    assertThat(world.deeds()).containsExactly("4.0 start", "8.0 pause node-1", "9.0 resume node-1");
  }

  /** As on a machine that others keep busy, where leaders lose their leases. */
  @Test
  void leaderTracePointWaitsForAnEventOfTheLeader() {
    world.emitAfter(Duration.ofMillis(5_500), "node-1", "stepped-down", "generation", 1L);
    world.emitAfter(Duration.ofSeconds(6), "node-1", "batch-half-sent", "generation", 1L);
    world.emitAfter(Duration.ofSeconds(7), "node-2", "leader-elected", "generation", 2L);
    world.emitAfter(Duration.ofSeconds(8), "node-1", "batch-half-sent", "generation", 1L);
    world.emitAfter(Duration.ofSeconds(9), "node-2", "batch-half-sent", "generation", 2L);
    Run.Result result =
        play(when("batch-half-sent", 1, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1));
    assertThat(world.deeds())
        .containsExactly("4.0 start", "9.0 pause node-2", "10.0 resume node-2");
    assertThat(result.notInjected()).isEmpty();
  }

  @Test
  void faultTargetsTheCurrentLeaderDespiteLateEventsOfOlderOnes() {
    world.emitAfter(Duration.ofSeconds(6), "node-3", "leader-elected", "generation", 7L);
    world.emitAfter(Duration.ofSeconds(7), "node-2", "leader-elected", "generation", 6L);
    world.emitAfter(Duration.ofSeconds(7), "node-3", "stepped-down", "generation", 5L);
    play(
        at(1, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1),
        at(3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1));
    // The first strikes when node-3 was elected at the same second, before it.
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 pause node-3",
            "7.0 resume node-3",
            "8.0 pause node-3",
            "9.0 resume node-3");
    assertThat(progress.stream().filter(line -> line.contains(" leads")))
        .containsExactly(
            "ready after 4.0 s, node-1 leads; clients begin", "node-3 leads in generation 7");
  }

  @Test
  void targetsAreFollowersLedgerAllAndNumberedNodes() {
    play(
        at(1, new Fault.OnNodes(FOLLOWERS, ProcessFault.CRASH), 1),
        at(3, new Fault.OnNodes(new Role("ledger"), ProcessFault.CRASH), 1),
        at(5, new Fault.OnNodes(new Role("all"), ProcessFault.CRASH), 1),
        at(7, new Fault.OnNodes(new Node(2), ProcessFault.CRASH), 1));
    assertThat(world.deeds())
        .containsSubsequence("6.0 crash node-2", "6.0 crash node-3", "7.0 restart node-2")
        .containsSubsequence("8.0 crash ledger", "9.0 restart ledger")
        .containsSubsequence(
            "10.0 crash node-1", "10.0 crash node-2", "10.0 crash node-3", "10.0 crash ledger")
        .containsSubsequence("12.0 crash node-2", "13.0 restart node-2");
    assertThat(world.deeds()).hasSize(1 + 2 * (2 + 1 + 4 + 1));
  }

  @Test
  void rollingRestartTakesTheContendersBatchByBatchInTheirOrder() {
    Run.Result result = play(at(1, new Roll(2, Duration.ofSeconds(5)), 3));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 crash node-1",
            "6.0 crash node-2",
            "9.0 restart node-1",
            "9.0 restart node-2",
            "11.0 crash node-3",
            "14.0 restart node-3");
    assertThat(result.notInjected()).isEmpty();
    assertThat(result.recording().faults()).hasSize(3);
  }

  @Test
  void rollingRestartMayWaitForATracePoint() {
    world.emitAfter(Duration.ofSeconds(6), "node-1", "batch-half-sent");
    Run.Result result = play(when("batch-half-sent", 1, new Roll(1, Duration.ofSeconds(70)), 1));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 crash node-1",
            "7.0 restart node-1",
            "76.0 crash node-2",
            "77.0 restart node-2",
            "146.0 crash node-3",
            "147.0 restart node-3");
    assertThat(result.notInjected()).isEmpty();
  }

  @Test
  void clientsStartWhenTheirPreconditionHolds() {
    world.emitAfter(Duration.ofSeconds(9), "node-1", "something"); // it looks when things happen
    clients.readyAt = () -> world.now().compareTo(Duration.ofSeconds(9)) >= 0;
    play(at(3, new Fault.OnNodes(new Node(2), ProcessFault.PAUSE), 1));
    assertThat(world.deeds())
        .containsExactly("4.0 start", "12.0 pause node-2", "13.0 resume node-2");
  }

  @Test
  void unmetClientPreconditionIsReported() {
    clients.readyAt = () -> false;
    assertThatThrownBy(this::play)
        .isInstanceOf(WorldException.class)
        .hasMessageContaining("the state that the clients need within 30.0 s");
    assertThat(clients.told).isEmpty();
  }

  @Test
  void cutFromLeaderToFollowersHitsEachDirectedLinkOnceAndHealsEach() {
    Run.Result result = play(at(1, new Link(LEADER, FOLLOWERS, new LinkRule.Stall()), 4));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "6.0 stall node-1>node-2",
            "6.0 stall node-1>node-3",
            "10.0 pass node-1>node-2",
            "10.0 pass node-1>node-3");
    assertThat(result.recording().faults()).hasSize(2);
    assertThat(progress).contains("cut leader → followers for 4s at 1s: node-1 → node-2, node-3");
  }

  @Test
  void cutAmongAllLeavesNoNodeCutFromItself() {
    var all = new Role("all");
    Run.Result result = play(at(1, new Link(all, all, new LinkRule.Stall()), 4));
    assertThat(result.recording().faults())
        .hasSize(4 * 3)
        .noneMatch(fault -> fault.from().equals(fault.to()));
  }

  @Test
  void leaderFaultWithoutALeaderIsSkippedAndReported() {
    world.emitAfter(Duration.ofSeconds(6), "node-1", "stepped-down", "generation", 1L);
    Run.Result result =
        play(
            at(2, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1),
            at(2, new Link(FOLLOWERS, LEADER, new LinkRule.Stall()), 1));
    assertThat(world.deeds()).containsExactly("4.0 start");
    assertThat(result.notInjected())
        .containsExactly(
            "pause leader for 1s at 2s: there is no leader at that moment",
            "cut followers → leader for 1s at 2s: there is no leader at that moment");
    assertThat(progress)
        .contains("missed: pause leader for 1s at 2s: there is no leader at that moment");
    assertThat(result.recording().faults()).isEmpty();
  }

  @Test
  void crashedLeaderIsNoLongerTheLeader() {
    Run.Result result =
        play(
            at(1, new Fault.OnNodes(LEADER, ProcessFault.CRASH), 5),
            at(2, new Fault.OnNodes(LEADER, ProcessFault.CRASH), 1));
    assertThat(world.deeds())
        .containsExactly("4.0 start", "6.0 crash node-1", "11.0 restart node-1");
    assertThat(result.notInjected())
        .containsExactly("crash leader for 1s at 2s: there is no leader at that moment");
  }

  @Test
  void linkFromANodeToItselfHasNoTarget() {
    Run.Result result = play(at(1, new Link(LEADER, new Node(1), new LinkRule.Stall()), 1));
    assertThat(result.notInjected())
        .containsExactly("cut leader → node-1 for 1s at 1s: it meets nobody");
  }

  @Test
  void failedPauseSkipsTheFaultAndHealsTheRest() {
    world.refusePause("node-3", "node-3 cannot be paused: it is down");
    Run.Result result = play(at(1, new Fault.OnNodes(FOLLOWERS, ProcessFault.PAUSE), 1));
    assertThat(world.deeds()).containsExactly("4.0 start", "6.0 pause node-2", "7.0 resume node-2");
    assertThat(result.notInjected())
        .containsExactly("pause followers for 1s at 1s: node-3 cannot be paused: it is down");
  }

  @Test
  void faultTargetsTheNodeThatReportedTheTracePoint() {
    world.emitAfter(Duration.ofSeconds(8), "node-2", "batch-half-sent");
    world.emitAfter(Duration.ofSeconds(9), "node-3", "batch-half-sent");
    play(when("batch-half-sent", 2, new Fault.OnNodes(new Role("there"), ProcessFault.CRASH), 5));
    assertThat(world.deeds())
        .containsExactly("4.0 start", "9.0 crash node-3", "14.0 restart node-3");
  }

  @Test
  void tracePointThatNeverComesEndsInBoundedTimeAndIsReported() {
    world.emitAfter(Duration.ofSeconds(8), "node-1", "batch-half-sent");
    // It comes when the time for faults is over: nothing may strike any more.
    clients.settled = false;
    world.emitAfter(Duration.ofSeconds(76), "node-1", "batch-half-sent");
    Run.Result result =
        play(when("batch-half-sent", 2, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 5));
    assertThat(world.deeds()).containsExactly("4.0 start");
    assertThat(world.now()).isLessThan(Duration.ofMinutes(2));
    assertThat(result.notInjected())
        .containsExactly(
            "pause leader for 5s when batch-half-sent (number 2):"
                + " batch-half-sent was reported 1 of 2 times within 70 s");
    assertThat(progress).contains("missed: " + result.notInjected().getFirst());
  }

  @Test
  void longScriptRunsToCompletion() {
    world.emitAfter(Duration.ofSeconds(305), "node-1", "stepped-down", "generation", 0L);
    Run.Result result =
        play(
            at(200, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 90),
            when("stepped-down", 1, new Fault.OnNodes(new Node(2), ProcessFault.PAUSE), 120));
    assertThat(world.deeds())
        .containsExactly(
            "4.0 start",
            "205.0 pause node-1",
            "295.0 resume node-1",
            "305.0 pause node-2",
            "425.0 resume node-2");
    assertThat(result.notInjected()).isEmpty();
  }

  @Test
  void unsettledFinalStateIsReportedAndRecorded() {
    clients.settled = false;
    Run.Result result = play(at(1, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1));
    assertThat(result.settled()).isFalse();
    assertThat(clients.told).containsExactly("begin", "finish", "give up");
    assertThat(progress).anyMatch(line -> line.startsWith("not settled after 10.0 s"));
  }

  @Test
  void extendedTimeToSettleIsReported() {
    clients.settled = false;
    clients.extraTime = Duration.ofSeconds(25);
    play(at(1, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1));
    assertThat(progress)
        .containsSubsequence(
            "still settling after 10.0 s",
            "not settled after 35.0 s; recording the end result as it is");
  }

  @Test
  void clientsRunForTheScriptsDuration() {
    duration = Duration.ofSeconds(30);
    var run = play(at(3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 5)).recording();
    assertThat(run.duration()).isEqualTo(duration);
  }

  @Test
  void triggerIsAwaitedThroughoutTheDuration() {
    duration = Duration.ofMinutes(4);
    world.emitAfter(Duration.ofMinutes(3), "node-2", "batch-half-sent");
    var pause = new Fault.OnNodes(new Role("there"), ProcessFault.PAUSE);
    assertThat(play(when("batch-half-sent", 1, pause, 5)).notInjected()).isEmpty();
  }

  @Test
  void clientsRunBeyondTheDurationUntilAfterTheLastFault() {
    duration = Duration.ofSeconds(4);
    var run = play(at(3, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 5)).recording();
    assertThat(run.duration()).isEqualTo(Duration.ofSeconds(3 + 5 + 2));
  }

  @Test
  void waitForTheFinalStateIsBounded() {
    clients.settled = false;
    clients.settledByGivingUp = false;
    assertThat(play(at(1, new Fault.OnNodes(LEADER, ProcessFault.PAUSE), 1)).settled()).isFalse();
    assertThat(world.now()).isLessThan(Duration.ofMinutes(1));
  }

  @Test
  void clusterWithoutALeaderIsRejectedAndTheMessageSaysWhereToLook() {
    var mute = FakeWorld.virtualTime("node-1");
    assertThatThrownBy(() -> play(mute, List.of()))
        .isInstanceOf(WorldException.class)
        .hasMessageContaining("no leader was elected within 30.0 s")
        .hasMessageContaining("nodes: " + folder);
    assertThat(clients.told).isEmpty();
  }

  private Run.Result play(Fault... faults) {
    return play(world, List.of(faults));
  }

  private Run.Result play(FakeWorld where, List<Fault> faults) {
    var script =
        new Script(
            "a-script",
            List.of("fencing"),
            "A story.",
            3,
            new Workload("invoicing", ConfigFactory.empty()),
            ConfigFactory.empty(),
            faults,
            duration,
            Duration.ofSeconds(10),
            List.of("every-invoice-once"),
            List.of(),
            Optional.empty(),
            Path.of("a-script.conf"));
    try (var history =
        new HistoryRecorder(folder.resolve("history"), () -> where.now().toNanos())) {
      return Run.play(
          script,
          where,
          history,
          "a title",
          Optional.of("jobs"),
          any -> clients,
          Map.of("nodes", folder),
          progress::add);
    }
  }

  private static Fault at(int seconds, Fault.Action action, int lasts) {
    return new Fault(
        new At(Duration.ofSeconds(seconds)), action, Optional.of(Duration.ofSeconds(lasts)), 1);
  }

  private static Fault when(String point, int nth, Fault.Action action, int lasts) {
    return new Fault(new When(point, nth), action, Optional.of(Duration.ofSeconds(lasts)), 1);
  }
}
