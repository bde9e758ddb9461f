package dev.troupe.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction.ClockDrift;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults that overlap: one that heals must not heal another that still holds. */
class ActiveFaultsTest {

  private static final LinkRule CUT = new LinkRule.Stall();
  private static final LinkRule DROP = new LinkRule.Drop();
  private static final LinkRule SLOW = new LinkRule.Slow(Duration.ofMillis(9), Duration.ZERO);

  private final FakeWorld world = FakeWorld.virtualTime("node-1", "node-2");
  private final ActiveFaults damage = new ActiveFaults(world);

  @Test
  void nodePausedTwiceResumesAfterTheSecondPause() {
    Runnable first = damage.inject("node-1", ProcessFault.PAUSE);
    Runnable second = damage.inject("node-1", ProcessFault.PAUSE);
    first.run();
    assertThat(deeds()).containsExactly("pause node-1");
    second.run();
    assertThat(deeds()).containsExactly("pause node-1", "resume node-1");
  }

  @Test
  void nodeCrashedTwiceStartsWhenTheSecondCrashIsHealed() {
    Runnable first = damage.inject("node-1", ProcessFault.CRASH);
    Runnable second = damage.inject("node-1", ProcessFault.CRASH);
    second.run();
    assertThat(deeds()).containsExactly("crash node-1");
    first.run();
    assertThat(deeds()).containsExactly("crash node-1", "restart node-1");
  }

  @Test
  void pauseThatEndsDoesNotStartACrashedNode() {
    Runnable pause = damage.inject("node-1", ProcessFault.PAUSE);
    Runnable crash = damage.inject("node-1", ProcessFault.CRASH);
    pause.run();
    crash.run();
    assertThat(deeds()).containsExactly("pause node-1", "crash node-1", "restart node-1");
  }

  @Test
  void crashedNodeStartsPausedWhileAPauseHoldsIt() {
    Runnable crash = damage.inject("node-1", ProcessFault.CRASH);
    Runnable pause = damage.inject("node-1", ProcessFault.PAUSE);
    crash.run();
    pause.run();
    assertThat(deeds())
        .containsExactly("crash node-1", "restart node-1", "pause node-1", "resume node-1");
  }

  @Test
  void powerCutAppliesToACrashedNode() {
    Runnable crash = damage.inject("node-1", ProcessFault.CRASH);
    Runnable cut = damage.inject("node-1", ProcessFault.POWER_CUT);
    cut.run();
    crash.run();
    assertThat(deeds()).containsExactly("crash node-1", "cut-power node-1", "restart node-1");
  }

  @Test
  void killedNodeRestartsOnlyAfterAnOverlappingPowerCut() {
    Runnable kill = damage.inject("node-1", ProcessFault.KILL);
    Runnable cut = damage.inject("node-1", ProcessFault.POWER_CUT);
    kill.run();
    assertThat(deeds()).containsExactly("kill node-1", "cut-power node-1");
    cut.run();
    assertThat(deeds()).endsWith("restart node-1");
  }

  @Test
  void diskFaultsCombine() {
    Runnable full = damage.inject("node-1", DiskCondition.FULL);
    Runnable slow = damage.inject("node-1", DiskCondition.slow(Duration.ofMillis(7)));
    Runnable faster = damage.inject("node-1", DiskCondition.slow(Duration.ofMillis(3)));
    faster.run();
    full.run();
    slow.run();
    assertThat(deeds())
        .containsExactly(
            "disk node-1 [full, true, failing, false, latency-ms, 0]",
            "disk node-1 [full, true, failing, false, latency-ms, 7]",
            "disk node-1 [full, false, failing, false, latency-ms, 7]",
            "disk node-1 [full, false, failing, false, latency-ms, 0]");
  }

  @Test
  void rejectedPauseIsNotActive() {
    world.refusePause("node-1", "it is down");
    assertThatThrownBy(() -> damage.inject("node-1", ProcessFault.PAUSE))
        .isInstanceOf(WorldException.class);
    damage.inject("node-1", ProcessFault.CRASH).run();
    assertThat(deeds()).containsExactly("crash node-1", "restart node-1");
  }

  @Test
  void linkPassesWhenTheLastCutIsHealed() {
    Runnable first = damage.link("node-1", "node-2", CUT);
    Runnable second = damage.link("node-1", "node-2", CUT);
    first.run();
    assertThat(deeds()).containsExactly("stall node-1>node-2");
    second.run();
    assertThat(deeds()).containsExactly("stall node-1>node-2", "pass node-1>node-2");
  }

  @Test
  void delayResumesAfterAPartitionAndNeverHealsOne() {
    Runnable slow = damage.link("node-1", "node-2", SLOW);
    Runnable cut = damage.link("node-1", "node-2", CUT);
    Runnable slower = damage.link("node-1", "node-2", SLOW);
    assertThat(deeds()).containsExactly("slow node-1>node-2", "stall node-1>node-2");
    cut.run();
    slow.run();
    slower.run();
    assertThat(deeds())
        .containsExactly(
            "slow node-1>node-2",
            "stall node-1>node-2",
            "slow node-1>node-2",
            "pass node-1>node-2");
  }

  @Test
  void newestPartitionAppliesAndTheOlderOneResumes() {
    Runnable cut = damage.link("node-1", "node-2", CUT);
    Runnable drop = damage.link("node-1", "node-2", DROP);
    Runnable cutAgain = damage.link("node-1", "node-2", CUT);
    cutAgain.run();
    drop.run();
    cut.run();
    assertThat(deeds())
        .containsExactly(
            "stall node-1>node-2",
            "drop node-1>node-2",
            "stall node-1>node-2",
            "drop node-1>node-2",
            "stall node-1>node-2",
            "pass node-1>node-2");
  }

  @Test
  void resetLeavesACutInForceAndTheOppositeLinkAlone() {
    damage.link("node-1", "node-2", CUT);
    damage.link("node-1", "node-2", new LinkRule.Reset()).run();
    damage.link("node-2", "node-1", new LinkRule.Reset()).run();
    assertThat(deeds())
        .containsExactly(
            "stall node-1>node-2",
            "reset node-1>node-2",
            "stall node-1>node-2",
            "reset node-2>node-1");
  }

  @Test
  void clocksRunAtTheNewestRateThatHolds() {
    Runnable first = damage.inject("node-1", new ClockDrift(2));
    Runnable second = damage.inject("node-1", new ClockDrift(0.5));
    Runnable third = damage.inject("node-1", new ClockDrift(2));
    first.run();
    third.run();
    second.run();
    assertThat(deeds())
        .containsExactly(
            "drift node-1 2.0",
            "drift node-1 0.5",
            "drift node-1 2.0",
            "drift node-1 0.5",
            "drift node-1 1.0");
  }

  private List<String> deeds() {
    return world.deeds().stream().map(deed -> deed.substring(deed.indexOf(' ') + 1)).toList();
  }
}
