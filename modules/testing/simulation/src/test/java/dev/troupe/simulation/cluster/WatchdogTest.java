package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager$Internal$HandOverToMe$;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WatchdogTest {

  private final Shop shop = new Shop();
  private final List<SimulatedNode> ended = new ArrayList<>();

  private Simulation start() {
    return start("");
  }

  private Simulation start(String settings) {
    shop.onExit = ended::add;
    var sim = shop.nodes(1, 4).config(Shop.WATCHDOG).config(settings).start();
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

  @Test
  void clusterThatPreparesForShutdownKeepsRunning() {
    try (var sim = start()) {
      sim.node("n1").call("prepare", it -> Cluster.get(it).prepareForFullClusterShutdown());
      sim.runFor(Duration.ofMinutes(1));
      assertThat(ended).isEmpty();
      assertThat(sim.log()).noneMatch(it -> it.contains("min-nr-of-members"));
    }
  }

  @Test
  void memberWithoutTheRoleOfDistributedDataStays() {
    try (var sim = start("pekko.cluster.distributed-data.role = data")) {
      assertThat(ended).isEmpty();
    }
  }

  @Test
  void membersThatWaitForMoreMembersOnlyWarn() {
    shop.onExit = ended::add;
    try (var sim = shop.nodes(1, 2).config(Shop.WATCHDOG).config(Shop.QUORUM).start()) {
      sim.runFor(Duration.ofMinutes(1));
      assertThat(ended).isEmpty();
      assertThat(sim.log()).anyMatch(it -> it.contains("min-nr-of-members is 3"));
    }
  }

  @Test
  void joiningMemberExitsIfTheOthersHaveFailed() {
    shop.onExit = ended::add;
    try (var sim =
        shop.nodes(1, 2)
            .config(Shop.WATCHDOG)
            .config(Shop.QUORUM)
            .config("pekko.cluster.downing-provider-class = \"\"")
            .start()) {
      sim.runFor(Duration.ofSeconds(15));
      sim.node("n1").kill();
      sim.runFor(Duration.ofSeconds(30));
      assertThat(ended).containsExactly(sim.node("n2"));
    }
  }

  @Test
  void oldestMemberThatWaitsForTheCoordinatorsLeaseOnlyWarns() {
    String settings =
        """
        held-lease.lease-class = "%s"
        pekko.cluster.sharding.coordinator-singleton.use-lease = held-lease
        """
            .formatted(HeldLease.class.getName());
    try (var sim = start(settings)) {
      sim.runFor(Duration.ofMinutes(1));
      assertThat(ended).isEmpty();
      assertThat(sim.log()).anyMatch(it -> it.contains("AcquiringLease"));
    }
  }

  /** A lease whose previous holder has crashed, and that has not expired yet. */
  public static final class HeldLease extends Lease {
    private final LeaseSettings settings;

    public HeldLease(LeaseSettings settings) {
      this.settings = settings;
    }

    @Override
    public LeaseSettings getSettings() {
      return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
      return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
      return acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public boolean checkLease() {
      return false;
    }
  }
}
