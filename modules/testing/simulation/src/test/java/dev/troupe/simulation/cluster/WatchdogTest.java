package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager$Internal$HandOverToMe$;
import org.junit.jupiter.api.Test;

class WatchdogTest {

  private final Shop shop = new Shop();
  private final List<SimulatedNode> ended = new ArrayList<>();

  private Simulation start() {
    shop.onExit = ended::add;
    var sim = shop.nodes(1, 4).config(Shop.WATCHDOG).start();
    Shop.awaitWholeCluster(sim);
    sim.runFor(Duration.ofSeconds(5));
    return sim;
  }

  /** Acts like a member of a previous cluster that mistakes this node for its old incarnation. */
  private static void askToHandOver(ActorSystem<?> system) {
    Adapter.toClassic(system)
        .actorSelection("/system/sharding/cartCoordinator")
        .tell(ClusterSingletonManager$Internal$HandOverToMe$.MODULE$, ActorRef.noSender());
  }

  @Test
  void oldestMemberWithoutACoordinatorExits() {
    try (var sim = start()) {
      sim.node("n1").call("hand over", WatchdogTest::askToHandOver);
      sim.runFor(Duration.ofSeconds(1));
      shop.serve(sim, 10);
      sim.eventually(Duration.ofMinutes(2), "carts are served", () -> shop.carts() > 0);
      sim.runFor(Duration.ofSeconds(10));
      assertThat(ended).containsExactly(sim.node("n1"));
    }
  }

  /** Pekko stops it after mistaking the removal of the previous incarnation for its own. */
  @Test
  void memberExitsWhenItsDistributedDataStops() {
    try (var sim = start()) {
      sim.node("n2")
          .call("stop", it -> Adapter.toClassic(it).stop(DistributedData.get(it).replicator()));
      sim.runFor(Duration.ofSeconds(5));
      assertThat(ended).containsExactly(sim.node("n2"));
    }
  }

  @Test
  void memberThatIsNotTheOldestStays() {
    try (var sim = start()) {
      sim.node("n1").kill();
      sim.runFor(Duration.ofMinutes(2));
      assertThat(sim.cluster().singleton("cartCoordinator")).hasSize(1);
      assertThat(ended).isEmpty();
    }
  }
}
