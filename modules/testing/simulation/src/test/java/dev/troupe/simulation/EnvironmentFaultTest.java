package dev.troupe.simulation;

import static dev.troupe.simulation.EnvironmentFault.BIT_ROT;
import static dev.troupe.simulation.EnvironmentFault.CALLBACK_HANGS;
import static dev.troupe.simulation.EnvironmentFault.CALLBACK_THROWS;
import static dev.troupe.simulation.EnvironmentFault.CHANGED_SETTINGS;
import static dev.troupe.simulation.EnvironmentFault.DISK_FILLS;
import static dev.troupe.simulation.EnvironmentFault.EMPTY_DISK;
import static dev.troupe.simulation.EnvironmentFault.IDLE_PERIOD;
import static dev.troupe.simulation.EnvironmentFault.LONG_ABSENCE;
import static dev.troupe.simulation.EnvironmentFault.LONG_OUTAGE;
import static dev.troupe.simulation.EnvironmentFault.OLD_DISK;
import static dev.troupe.simulation.EnvironmentFault.SUPERVISOR_RESTART;
import static dev.troupe.simulation.EnvironmentFault.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.junit.SimulationTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Each environment fault has its effect, respects the limits, and is undone at the end. */
class EnvironmentFaultTest {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Nemesis NO_OTHER_FAULTS =
      new Nemesis(EnumSet.noneOf(Fault.class), SECOND, SECOND, Duration.ofSeconds(20), -1);

  private static SimulationBuilder three(long seed) {
    return Simulation.seeded(seed).nodes(3, node -> Behaviors.empty());
  }

  private static void append(SimulatedNode node, int bytes) throws IOException {
    var folder = node.disk().folder("data");
    try (var file = folder.openForAppend("file")) {
      file.append(ByteBuffer.allocate(bytes));
      file.force();
    }
    folder.forceFolder();
  }

  private static byte[] read(SimulatedNode node) throws IOException {
    try (var file = node.disk().folder("data").openForRead("file")) {
      var bytes = ByteBuffer.allocate((int) file.size());
      file.read(bytes, 0);
      return bytes.array();
    }
  }

  private static Simulation withData(SimulationBuilder world) throws IOException {
    Simulation sim = world.disks(DiskSettings.INSTANT).start();
    for (SimulatedNode node : sim.nodes()) {
      append(node, 1000);
    }
    return sim;
  }

  @SimulationTest(seeds = 5, mustReach = "BIT_ROT")
  void bitRotChangesTheFilesOfAMinority(long seed) throws IOException {
    try (Simulation sim = withData(three(seed))) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(BIT_ROT)).runUntilFaultsEnd();
      assertThat(sim.damagedNodes()).hasSize(1);
      for (SimulatedNode node : sim.nodes()) {
        assertThat(Arrays.equals(read(node), new byte[1000]))
            .isEqualTo(!sim.damagedNodes().contains(node.id()));
      }
    }
  }

  @Test
  void emptyDisksHitAsManyNodesAsAllowed() throws IOException {
    try (Simulation sim = withData(three(1).maxDamagedNodes(2))) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(EMPTY_DISK)).runUntilFaultsEnd();
      assertThat(sim.nodes()).allMatch(SimulatedNode::isUp);
      assertThat(sim.nodes().stream().map(node -> node.disk().usedBytes()))
          .containsExactlyInAnyOrder(0L, 0L, 1000L);
    }
  }

  @Test
  void oldDiskLosesRecentWritesAndKeepsEarlierOnes() throws IOException {
    try (Simulation sim = withData(three(1).maxDamagedNodes(3))) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(OLD_DISK));
      List<Long> losses = new ArrayList<>();
      for (int tick = 0; tick < 200; tick++) {
        SimulatedNode node = sim.node("n1");
        append(node, 1);
        long before = node.disk().usedBytes();
        sim.runFor(Duration.ofMillis(100));
        losses.add(before - node.disk().usedBytes());
        assertThat(node.disk().usedBytes()).isGreaterThanOrEqualTo(1000);
      }
      assertThat(losses).anyMatch(lost -> lost > 0);
    }
  }

  @Test
  void filledDiskRejectsWritesUntilTheFaultEnds() throws IOException {
    try (Simulation sim = withData(three(1))) {
      SimulatedNode node = sim.node("n1");
      sim.nemesis(NO_OTHER_FAULTS, Set.of(DISK_FILLS));
      sim.eventually(
          Duration.ofSeconds(20), "full", () -> node.disk().settings().capacityBytes() < 10_000);
      assertThatThrownBy(() -> append(node, 10_000)).hasMessageContaining("No space left");
      sim.runUntilFaultsEnd();
      assertThat(node.disk().settings()).isEqualTo(DiskSettings.INSTANT);
    }
  }

  @SimulationTest(seeds = 12, mustReach = "mixed versions")
  void everyServerEndsWithTheLastDeployedSettings(long seed) {
    Map<String, Integer> versions = new TreeMap<>();
    var world =
        Simulation.seeded(seed)
            .config("version = 0")
            .settingsChanges("version = 1", "version = 2", "version = 3")
            .nodes(3, node -> reportingVersion(node, versions));
    try (Simulation sim = world.start()) {
      sim.nemesis(
          Nemesis.chaos().with(Fault.POWER_CUT).until(Duration.ofSeconds(12)),
          Set.of(CHANGED_SETTINGS));
      for (int second = 0; second < 13; second++) {
        sim.runFor(SECOND);
        if (Set.copyOf(versions.values()).size() > 1) {
          sim.reached("mixed versions");
        }
      }
      assertThat(versions.values())
          .hasSize(3)
          .containsOnly((int) sim.timesReached("CHANGED_SETTINGS"));
    }
  }

  private static Behavior<Void> reportingVersion(NodeContext node, Map<String, Integer> versions) {
    return Behaviors.setup(
        context -> {
          versions.put(node.id().name(), context.getSystem().settings().config().getInt("version"));
          return Behaviors.empty();
        });
  }

  @SimulationTest(
      seeds = 5,
      mustReach = {"a year ahead", "a year behind", "kill"})
  void wrongClockIsCorrected(long seed) {
    try (Simulation sim = three(seed).start()) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(WRONG_CLOCK));
      for (int tick = 0; tick < 210; tick++) {
        sim.runFor(Duration.ofMillis(100));
        long days = Duration.between(sim.instant(), wall(sim.node("n1"))).toDays();
        sim.reached(days == 365 ? "a year ahead" : days == -365 ? "a year behind" : "close");
      }
      assertThat(sim.nodes()).allMatch(node -> wall(node).equals(sim.instant()));
    }
  }

  private static Instant wall(SimulatedNode node) {
    return Instant.EPOCH.plusNanos(node.clocks().wallNanos());
  }

  @Test
  void callbacksThrowAndHangOnlyDuringTheirFaults() {
    try (Simulation sim = three(1).start()) {
      UserCode code = UserCode.of(sim.node("n1"));
      sim.nemesis(NO_OTHER_FAULTS, Set.of(CALLBACK_THROWS, CALLBACK_HANGS));
      List<String> outcomes = new ArrayList<>();
      for (int tick = 0; tick < 200; tick++) {
        outcomes.add(outcome(code));
        sim.runFor(Duration.ofMillis(100));
      }
      assertThat(outcomes).containsOnly("completed", "threw", "hangs");
      sim.mustReach("CALLBACK_THROWS", "CALLBACK_HANGS");
      sim.runUntilFaultsEnd();
      assertThat(outcome(code)).isEqualTo("completed");
    }
  }

  private static String outcome(UserCode code) {
    try {
      return code.callAsync(() -> CompletableFuture.completedFuture("completed"))
          .toCompletableFuture()
          .getNow("hangs");
    } catch (UserCode.InjectedFailure expected) {
      return "threw";
    }
  }

  @Test
  void supervisorRestartsTheActorAndNotItsNode() {
    List<String> log = new ArrayList<>();
    Behavior<String> actor =
        Behaviors.setup(
            context -> {
              log.add("start");
              return Behaviors.receiveMessage(
                  message -> {
                    log.add(message);
                    return Behaviors.same();
                  });
            });
    var world = Simulation.seeded(1).node("n1", node -> UserCode.of(node).supervised(actor));
    try (Simulation sim = world.start()) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(SUPERVISOR_RESTART)).runUntilFaultsEnd();
      sim.node("n1").tell("hello");
      sim.runFor(SECOND).mustReach("SUPERVISOR_RESTART");
      assertThat(log).hasSize(2 + (int) sim.timesReached("SUPERVISOR_RESTART")).endsWith("hello");
      assertThat(sim.timesReached("start")).isZero();
    }
  }

  @SimulationTest(seeds = 5)
  void noFaultStartsDuringAnIdlePeriod(long seed) {
    try (Simulation sim = three(seed).start()) {
      sim.nemesis(Nemesis.chaos().with(Fault.POWER_CUT).every(SECOND), Set.of(IDLE_PERIOD));
      sim.eventually(Duration.ofSeconds(30), "idle", sim::isIdle);
      long crashes = sim.timesReached("crash");
      sim.runFor(Duration.ofMinutes(59));
      assertThat(sim.isIdle()).isTrue();
      assertThat(sim.timesReached("crash")).isEqualTo(crashes);
      sim.runUntilFaultsEnd();
      assertThat(sim.time()).isEqualTo(Duration.ofHours(1).plusSeconds(30));
      assertThat(sim.nodes()).allMatch(SimulatedNode::isUp);
    }
  }

  @Test
  void longAbsenceStopsOneNodeAndLongOutageAll() {
    assertThat(nodesUpAfterADay(LONG_ABSENCE)).isEqualTo(3);
    assertThat(nodesUpAfterADay(LONG_OUTAGE)).isZero();
  }

  private static long nodesUpAfterADay(EnvironmentFault kind) {
    try (Simulation sim = three(1).client("client", node -> Behaviors.empty()).start()) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(kind)).runFor(Duration.ofDays(1));
      long up = sim.nodes().stream().filter(SimulatedNode::isUp).count();
      assertThat(sim.runUntilFaultsEnd().nodes()).allMatch(SimulatedNode::isUp);
      return up;
    }
  }

  @SimulationTest(seeds = 10, mustReach = "crash")
  void clientsAreSparedAndDoNotCountTowardsTheMinority(long seed) {
    var world =
        three(seed).client("c1", n -> Behaviors.empty()).client("c2", n -> Behaviors.empty());
    try (Simulation sim = world.start()) {
      sim.always("clients run", () -> sim.node("c1").isUp() && !sim.node("c1").isPaused());
      sim.always(
          "one server is down at most",
          () -> sim.nodes().stream().filter(n -> !n.isUp()).count() < 2);
      sim.nemesis(Nemesis.chaos().every(SECOND), EnumSet.range(BIT_ROT, OLD_DISK))
          .runUntilFaultsEnd();
    }
  }

  @Test
  void stoppedClientDoesNotCountAsANodeThatIsDown() {
    try (Simulation sim = three(1).client("client", node -> Behaviors.empty()).start()) {
      sim.node("client").kill();
      sim.nemesis(Nemesis.chaos().with(Fault.POWER_CUT)).runUntilFaultsEnd().mustReach("crash");
    }
  }

  @SimulationTest(seeds = 3)
  void longAbsenceStopsANodeThatIsPausedWhenNoOtherMayStop(long seed) {
    try (Simulation sim = three(seed).start()) {
      sim.node("n2").pause();
      sim.nemesis(NO_OTHER_FAULTS, Set.of(LONG_ABSENCE)).runFor(Duration.ofDays(1));
      assertThat(sim.nodes().stream().filter(node -> !node.isUp())).containsExactly(sim.node("n2"));
    }
  }

  @Test
  void longFaultSuspendsOtherNemesesToo() {
    try (Simulation sim = three(1).start()) {
      sim.nemesis(Nemesis.chaos().with(Fault.CLOCK_JUMP));
      sim.nemesis(NO_OTHER_FAULTS, Set.of(LONG_OUTAGE)).runFor(Duration.ofDays(1));
      assertThat(sim.nodes()).noneMatch(SimulatedNode::isUp);
    }
  }

  @Test
  void faultsOfApplicationCodeAreNotReachedWithoutAnEffect() {
    Behavior<String> stopping = Behaviors.receiveMessage(message -> Behaviors.stopped());
    var world =
        Simulation.seeded(1)
            .node(
                "n1",
                node ->
                    Behaviors.setup(
                        context -> {
                          context
                              .spawnAnonymous(UserCode.of(node).supervised(stopping))
                              .tell("stop");
                          return Behaviors.empty();
                        }));
    try (Simulation sim = world.start()) {
      var kinds = EnumSet.of(CALLBACK_THROWS, CALLBACK_HANGS, SUPERVISOR_RESTART);
      sim.nemesis(NO_OTHER_FAULTS, kinds).runUntilFaultsEnd();
      assertThat(kinds).allMatch(kind -> sim.timesReached(kind.name()) == 0);
      assertThat(UserCode.of(sim.node("n1")).failActor(0)).isFalse();
    }
  }

  @Test
  void explicitLimitOfZeroTurnsDataLossOff() {
    try (Simulation sim = three(1).maxDamagedNodes(0).start()) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(EMPTY_DISK)).runUntilFaultsEnd();
      assertThat(sim.damagedNodes()).isEmpty();
    }
  }

  @Test
  void faultThatTheLimitsNeverAllowIsRejected() {
    try (Simulation sim = Simulation.seeded(1).nodes(2, node -> Behaviors.empty()).start()) {
      assertThatThrownBy(() -> sim.nemesis(NO_OTHER_FAULTS, Set.of(CHANGED_SETTINGS)))
          .hasMessageContainingAll("CHANGED_SETTINGS stops a node", "0 of 2", "maxDown(1)");
      assertThatThrownBy(() -> sim.nemesis(NO_OTHER_FAULTS.maxDown(1), Set.of(EMPTY_DISK)))
          .hasMessageContainingAll("EMPTY_DISK destroys data", "maxDamagedNodes(1)");
    }
  }

  @SimulationTest(seeds = 3, mustReach = "DISK_FILLS")
  void twoNemesesLeaveNoDiskFull(long seed) {
    try (Simulation sim = three(seed).disks(DiskSettings.INSTANT).start()) {
      sim.nemesis(NO_OTHER_FAULTS, Set.of(DISK_FILLS)).nemesis(NO_OTHER_FAULTS, Set.of(DISK_FILLS));
      assertThat(sim.runUntilFaultsEnd().nodes())
          .allMatch(node -> node.disk().settings().equals(DiskSettings.INSTANT));
    }
  }

  @Test
  void diskAccessOfTheTestDelaysNoLaterStep() throws IOException {
    try (Simulation sim = three(1).instantTestDiskAccess().start()) {
      append(sim.node("n1"), 1000);
      List<Duration> times = new ArrayList<>();
      sim.node("n2").call("now", system -> times.add(sim.time()));
      sim.runFor(SECOND);
      assertThat(times).containsExactly(Duration.ZERO);
    }
  }
}
