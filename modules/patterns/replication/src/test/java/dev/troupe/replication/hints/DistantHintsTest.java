package dev.troupe.replication.hints;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Level;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.LinkSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The promises of the manual's page on hinted handoff, with 50 to 150 ms between nodes. */
@Tag("slow")
@Tag("sweep")
class DistantHintsTest {

  private static final List<Level> LEVELS =
      List.of(Level.ONE, Level.QUORUM, Level.ALL, Level.SLOPPY);

  /** A replay's timeout and retry interval, and 3 s for a restart and the replay itself. */
  private static final Duration DRAIN = ofSeconds(15);

  @SimulationTest(seeds = 4)
  void healthyReplicasGetNoHints(long seed) {
    try (var store = new DistantStore(seed, 5)) {
      assertNoHintsAfterTheFirstReplies(store);
    }
  }

  @SimulationTest(seeds = 2)
  void distantReplicaGetsNoHintsWhenNearOnesMeetTheLevel(long seed) {
    try (var store = new DistantStore(seed, 3)) {
      store.sim.network().link(new NodeId("n1"), new NodeId("n2"), LinkSettings.LOCAL_NETWORK);
      store.sim.network().link(new NodeId("n2"), new NodeId("n1"), LinkSettings.LOCAL_NETWORK);
      assertNoHintsAfterTheFirstReplies(store);
    }
  }

  private static void assertNoHintsAfterTheFirstReplies(DistantStore store) {
    store.write(60, ofMillis(25), Level.QUORUM);
    long before = store.storedHints();

    LEVELS.forEach(level -> store.write(50, ofMillis(25), level));
    store.sim.runFor(ofSeconds(3));

    assertThat(store.acknowledged).hasSize(260);
    assertThat(store.storedHints() - before).as("hints for healthy replicas").isZero();
  }

  @SimulationTest(seeds = 2)
  void backlogIsCountedAndDrainsWhileWritesContinue(long seed) {
    Duration interval = ofSeconds(1).dividedBy(400);
    try (var store = new DistantStore(seed, 3)) {
      store.write(1, DRAIN, Level.ALL);
      store.sim.node("n3").kill();
      store.write(2_000, interval, Level.QUORUM);
      store.sim.runFor(ofSeconds(2));
      assertThat(store.waitingHints()).isEqualTo(2_000);

      store.sim.node("n3").restart();
      Duration deadline = store.sim.time().plus(DRAIN);
      while (store.waitingHints() == 2_000) {
        assertThat(store.sim.time()).as("the start of the replay").isLessThan(deadline);
        store.sim.runFor(ofMillis(100));
      }
      store.write(1_200, interval, Level.QUORUM);

      assertThat(store.waitingHints()).as("3 s into the replay").isZero();
    }
  }

  @SimulationTest(
      seeds = 8,
      mustReach = {"hints-replayed", "several nodes down"})
  void everyReplicaGetsEveryAcknowledgedWriteAfterOverlappingFailures(long seed) {
    try (var store = new DistantStore(seed, 5)) {
      var sim = store.sim;
      sim.nemesis(
          Nemesis.chaos()
              .with(
                  Fault.POWER_CUT,
                  Fault.KILL,
                  Fault.PAUSE,
                  Fault.PARTITION,
                  Fault.ONE_WAY_CUT,
                  Fault.SLOW_LINK,
                  Fault.SLOW_DISK)
              .every(ofSeconds(10))
              .lasting(ofSeconds(4))
              .maxDown(3)
              .until(ofSeconds(30)));
      for (int i = 0; i < 400; i++) {
        store.write(sim.nodes().get(i % 5), LEVELS.get(i % LEVELS.size()));
        sim.runFor(ofMillis(75));
        if (store.running().size() <= 3) {
          sim.reached("several nodes down");
        }
      }
      sim.runUntilFaultsEnd().runFor(DRAIN);

      assertThat(store.running()).hasSize(5);
      assertThat(store.waitingHints()).isZero();
      store.assertRunningReplicasHaveAllWrites();
      assertThat(store.acknowledged)
          .as("hints count only towards SLOPPY")
          .filteredOn(write -> write.level() != Level.SLOPPY)
          .allMatch(write -> write.reply().acknowledged().size() >= write.level().needed(3));
    }
  }

  @SimulationTest(seeds = 4, mustReach = "hints-handed-over")
  void writesSurviveTwoFailedReplicasAndTheShutdownOfTheirCoordinator(long seed) {
    try (var store = new DistantStore(seed, 5)) {
      var sim = store.sim;
      var failed = List.of(sim.node("n2"), sim.node("n3"));
      failed.forEach(SimulatedNode::crash);
      store.write(20, ofMillis(250), Level.QUORUM); // Some time out, which reveals the failures.
      sim.runFor(ofSeconds(5));
      int before = store.acknowledged.size();

      store.write(50, ofMillis(50), Level.SLOPPY);
      sim.runFor(ofSeconds(5));
      assertThat(store.acknowledged).as("no sloppy write fails").hasSize(before + 50);

      sim.node("n1").stop();
      sim.eventually(ofSeconds(11), "n1 has exited", () -> !sim.node("n1").isUp());
      failed.forEach(SimulatedNode::restart);
      sim.runFor(DRAIN);
      store.assertRunningReplicasHaveAllWrites();
    }
  }
}
