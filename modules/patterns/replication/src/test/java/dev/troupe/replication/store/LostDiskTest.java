package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A replica returns with an empty disk, in a store without hints. */
@Tag("slow")
@Tag("sweep")
class LostDiskTest {

  private static final VersionVector NOTHING = VersionVector.EMPTY;
  private static final String KEY = "cart";

  private final List<NodeId> homes = Stores.homes(KEY);
  private final NodeId first = homes.get(0);
  private final NodeId second = homes.get(1);
  private final NodeId third = homes.get(2);

  private static Simulation five(long seed) {
    return Stores.five(seed).start().runFor(Duration.ofSeconds(3));
  }

  private static List<String> values(GetReply reply) {
    return ((Found) reply)
        .siblings().values().stream().map(it -> it.value().orElseThrow().text()).toList();
  }

  private static void loseDisk(Simulation sim, NodeId home) {
    sim.node(home.name()).crash();
    sim.node(home.name()).disk().replace();
  }

  @SimulationTest(seeds = 5)
  void writeOnANewDiskIsVisible(long seed) {
    try (var sim = five(seed)) {
      Stores.put(sim, first, KEY, "milk", NOTHING, Level.ALL);
      loseDisk(sim, first);
      sim.node(first.name()).restart();
      sim.runFor(Duration.ofSeconds(3));
      assertThat(Stores.put(sim, first, KEY, "eggs", NOTHING, Level.ALL))
          .isInstanceOf(Written.class);
      assertThat(values(Stores.get(sim, second, KEY, Level.QUORUM)))
          .containsExactlyInAnyOrder("milk", "eggs");
    }
  }

  /** The replicas that know the first one's former dots are down when it writes again. */
  @SimulationTest(seeds = 5)
  void newDiskNeverReusesDotsOfTheLostOne(long seed) {
    try (var sim = five(seed)) {
      sim.node(second.name()).crash();
      Stores.put(sim, first, KEY, "milk", NOTHING, Level.QUORUM);
      loseDisk(sim, first);
      sim.node(third.name()).crash();
      sim.node(first.name()).restart();
      sim.node(second.name()).restart();
      sim.runFor(Duration.ofSeconds(3));
      assertThat(Stores.put(sim, first, KEY, "eggs", NOTHING, Level.QUORUM))
          .isInstanceOf(Written.class);
      sim.node(third.name()).restart();
      sim.runFor(Duration.ofSeconds(5));
      assertThat(values(Stores.get(sim, second, KEY, Level.ALL)))
          .containsExactlyInAnyOrder("milk", "eggs");
    }
  }

  /** The first and second replica have the write. The second loses it, and the first is down. */
  @SimulationTest(seeds = 5)
  void replicaServesNoReadsUntilItHasCopied(long seed) {
    try (var sim = five(seed)) {
      sim.node(third.name()).crash();
      assertThat(Stores.put(sim, first, KEY, "milk", NOTHING, Level.QUORUM))
          .isInstanceOf(Written.class);
      loseDisk(sim, second);
      sim.node(first.name()).crash();
      sim.node(second.name()).restart();
      sim.node(third.name()).restart();
      sim.runFor(Duration.ofSeconds(5));
      for (NodeId asked : List.of(second, third)) {
        assertThat(Stores.get(sim, asked, KEY, Level.QUORUM))
            .isEqualTo(new NotEnough(KEY, List.of(third), 2, List.of(second)));
      }
      assertThat(Stores.put(sim, second, KEY, "eggs", NOTHING, Level.QUORUM))
          .as("it takes writes")
          .isInstanceOf(Written.class);

      sim.node(first.name()).restart();
      sim.runFor(Duration.ofSeconds(5));
      sim.node(first.name()).crash();
      assertThat(values(Stores.get(sim, third, KEY, Level.QUORUM)))
          .containsExactlyInAnyOrder("milk", "eggs");
    }
  }

  /** Disks are lost one at a time, each after the previous replica has finished copying. */
  @SimulationTest(
      seeds = 10,
      mustReach = {"siblings", "pause"})
  void lostDisksTakeNoAcknowledgedWriteWithThem(long seed) {
    Stores.withClients(
        seed,
        sim -> {
          sim.runFor(Duration.ofSeconds(2));
          sim.nemesis(
              Nemesis.chaos()
                  .with(Fault.PAUSE, Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.SLOW_LINK)
                  .until(Duration.ofSeconds(20)));
          for (NodeId home : Stores.SETTINGS.ring().nodes()) {
            sim.runFor(Duration.ofSeconds(2));
            loseDisk(sim, home);
            long before = copied(sim, home);
            sim.runFor(Duration.ofMillis(500));
            sim.node(home.name()).restart();
            sim.runFor(Duration.ofMillis(300 + 20 * seed)); // and again while it copies
            sim.node(home.name()).crash();
            sim.node(home.name()).restart();
            int partitions = Stores.SETTINGS.ring().partitionsOf(home).size();
            sim.eventually(
                Duration.ofSeconds(40),
                home + " has copied",
                () -> copied(sim, home) == before + partitions);
          }
          sim.runFor(Duration.ofSeconds(2));
        });
  }

  private static long copied(Simulation sim, NodeId home) {
    return sim.events().stream()
        .filter(it -> it.what().equals("partition-copied") && it.node().equals(home.name()))
        .count();
  }
}
