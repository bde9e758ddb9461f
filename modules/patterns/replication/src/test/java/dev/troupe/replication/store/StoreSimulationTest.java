package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The store on simulated nodes, journals and disks, under crashes, pauses and partitions. */
@Tag("sweep")
class StoreSimulationTest {

  private static final Duration CHAOS = Duration.ofSeconds(20);
  private static final VersionVector NOTHING = VersionVector.EMPTY;

  private static void withClients(long seed, Nemesis nemesis) {
    Stores.withClients(seed, sim -> sim.nemesis(nemesis).runFor(CHAOS.plusSeconds(5)));
  }

  @Tag("slow")
  @SimulationTest(
      seeds = 20,
      mustReach = {"siblings", "crash", "pause"})
  void quorumReadSeesEveryAcknowledgedWriteUnderFaults(long seed) {
    withClients(seed, Nemesis.chaos().until(CHAOS));
  }

  @Tag("slow")
  @SimulationTest(seeds = 10, mustReach = "crash")
  void noDotIsReusedDespiteRepeatedCrashes(long seed) {
    withClients(
        seed,
        Nemesis.chaos()
            .with(Fault.POWER_CUT, Fault.TORN_WRITE, Fault.KILL)
            .every(Duration.ofMillis(1500))
            .lasting(Duration.ofMillis(500))
            .until(CHAOS));
  }

  /**
   * Crashes one node at each step between a put and its reply: the coordinator, the replica that
   * assigns the dot, or another replica.
   */
  @Tag("slow")
  @Test
  void aCrashAtAnyStepOfAPutLeavesItWholeOrNotAtAll() {
    String key = "cart";
    var homes = Stores.homes(key);
    var outside =
        Stores.SETTINGS.ring().nodes().stream()
            .filter(n -> !homes.contains(n))
            .findFirst()
            .orElseThrow();
    int acknowledged = 0;
    int unknown = 0;
    for (var victim : List.of(outside, homes.get(0), homes.get(1))) {
      long last = Long.MAX_VALUE;
      for (long step = 1; step < last; step++) {
        try (var sim = Stores.five(7).start()) {
          sim.runFor(Duration.ofSeconds(1));
          List<Store.PutReply> told =
              Stores.ask(
                  sim,
                  outside,
                  (ActorRef<Store.PutReply> to) ->
                      new Store.Put(key, Bytes.of("milk"), VersionVector.EMPTY, Level.QUORUM, to));
          long at = sim.steps() + step;
          sim.runUntil(Duration.ofSeconds(5), () -> sim.steps() >= at || !told.isEmpty());
          if (!told.isEmpty()) {
            last = step; // the reply has been sent
          }
          SimulatedNode crashed = sim.node(victim.name());
          crashed.crash();
          sim.runFor(Duration.ofSeconds(2));
          crashed.restart();
          sim.runFor(Duration.ofSeconds(3));
          boolean written = !told.isEmpty() && told.getFirst() instanceof Written;
          List<Store.GetReply> read =
              Stores.ask(sim, homes.get(2), to -> new Store.Get(key, Level.ALL, to));
          sim.runFor(Duration.ofSeconds(2));
          var found = (Found) read.getFirst();
          assertThat(found.siblings().versions()).as("step " + step).hasSizeLessThan(2);
          if (written) {
            acknowledged++;
            assertThat(found.siblings().versions()).as("step " + step).hasSize(1);
          } else {
            unknown++;
          }
        }
      }
    }
    assertThat(acknowledged).isPositive();
    assertThat(unknown).isPositive();
  }

  /** A quorum is counted among all replicas, not among the reachable ones. */
  @SimulationTest(seeds = 10)
  void minoritySideOfAPartitionHasNoQuorum(long seed) {
    String key = "cart";
    var homes = Stores.homes(key);
    try (var sim = Stores.five(seed).start()) {
      sim.runFor(Duration.ofSeconds(1));
      var rest =
          Stores.SETTINGS.ring().nodes().stream().filter(n -> !n.equals(homes.get(0))).toList();
      sim.network().partition(List.of(homes.get(0)), rest);
      var alone =
          Stores.<Store.PutReply>ask(
              sim,
              homes.get(0),
              to -> new Store.Put(key, Bytes.of("milk"), VersionVector.EMPTY, Level.QUORUM, to));
      var majority =
          Stores.<Store.PutReply>ask(
              sim,
              homes.get(1),
              to -> new Store.Put(key, Bytes.of("eggs"), VersionVector.EMPTY, Level.QUORUM, to));
      sim.runFor(Duration.ofSeconds(3));
      assertThat(alone).containsExactly(new Store.NotEnough(key, List.of(homes.get(0)), 2));
      assertThat(majority.getFirst()).isInstanceOf(Written.class);
      sim.network().healAll();
      var read =
          Stores.<Store.GetReply>ask(sim, homes.get(1), to -> new Store.Get(key, Level.ALL, to));
      sim.runFor(Duration.ofSeconds(3));
      assertThat(((Found) read.getFirst()).siblings().values())
          .as("what had no quorum was not undone, and both carts are there")
          .containsExactlyInAnyOrder(Content.of(Bytes.of("milk")), Content.of(Bytes.of("eggs")));
    }
  }

  @SimulationTest(seeds = 3)
  void madeUpContextStopsNoNodeAndHidesNoLaterWrite(long seed) {
    String key = "cart";
    var homes = Stores.homes(key);
    try (var sim = Stores.five(seed).start()) {
      sim.runFor(Duration.ofSeconds(3));
      var written = (Written) Stores.put(sim, homes.get(1), key, "old", NOTHING, Level.ALL);
      var all = NOTHING.with(new Dot(written.dot().replica(), Long.MAX_VALUE));
      Stores.put(sim, homes.get(0), key, "milk", all, Level.ALL);
      for (NodeId home : homes) {
        assertThat(Stores.put(sim, home, key, "from " + home, NOTHING, Level.ALL))
            .isInstanceOf(Written.class);
      }
      var found = (Found) Stores.get(sim, homes.get(2), key, Level.QUORUM);
      assertThat(found.siblings().versions()).hasSize(4);
    }
  }
}
