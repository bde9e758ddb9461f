package dev.troupe.simulation.example.bank;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Outages;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Bugs that users reported to Pekko and Akka, each without and with its remedy; the README lists
 * them.
 *
 * <p>For pekko #578, the simulation notifies all peers of the quarantine at once, so all three go
 * down. Artery notifies only those that send the node a message; with that rule, two of the three
 * do.
 *
 * <p>What the simulation cannot show:
 *
 * <ul>
 *   <li><b>The CPU load in pekko #578.</b> Steps take no time unless a test calls {@code slowCpu},
 *       so load never starves a heartbeat by itself. A partition stands in for it.
 *   <li><b>The latencies in akka #30315.</b> Only waiting for timers and messages is simulated, not
 *       JVM warm-up or slow recoveries under load.
 *   <li><b>akka-management #570 (https://github.com/akka/akka-management/issues/570)</b>, in which
 *       Kubernetes replaces pods that still run behind a partition. Simulated discovery lists every
 *       running node, so the replacements would see the old pods.
 * </ul>
 */
@Tag("slow")
class ReportedBugsTest {

  private static final long SEED = Long.getLong("troupe.seed", 1);
  private static final List<String> ACCOUNTS =
      IntStream.range(0, 12).mapToObj(number -> "a" + number).toList();

  private static final String SLOW_LAST_PHASE =
      "pekko.coordinated-shutdown.phases.before-actor-system-terminate.timeout = 15s";

  private static SimulationBuilder bank(int nodes, String settings) {
    return Simulation.seeded(SEED)
        .nodes(nodes, node -> Bank.guardian())
        .config(Bank.SETTINGS)
        .config(settings);
  }

  private static Outages serve(Simulation sim) {
    sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
    sim.runFor(ofSeconds(5));
    var outages = Outages.measure(sim, ofMillis(500), ACCOUNTS, Bank::deposit);
    sim.runFor(ofSeconds(5));
    return outages;
  }

  private static List<NodeId> ids(String... names) {
    return Stream.of(names).map(NodeId::new).toList();
  }

  // https://github.com/apache/pekko/issues/578

  @Test
  void slowShutdownOfOneNodeDownsTheOthers() {
    assertThat(survivorsOfASlowShutdown("")).hasSizeLessThan(2);
    var remedy = "pekko.remote.artery.propagate-harmless-quarantine-events = off";
    assertThat(survivorsOfASlowShutdown(remedy)).hasSize(3);
  }

  private static List<SimulatedNode> survivorsOfASlowShutdown(String settings) {
    try (var sim = bank(4, settings).config(SLOW_LAST_PHASE).start()) {
      serve(sim);
      var leaving = sim.node("n4");
      leaving.call("a slow shutdown task", ReportedBugsTest::delayTermination);
      var cut = sim.network().partition(ids("n4"), ids("n1", "n2", "n3"));
      leaving.stop();
      sim.runFor(ofSeconds(21));
      cut.heal();
      sim.runFor(ofMinutes(1));
      return sim.nodes().stream().filter(SimulatedNode::isUp).toList();
    }
  }

  private static void delayTermination(ActorSystem<?> system) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "flush",
            () -> new CompletableFuture<Done>());
  }

  // https://github.com/akka/akka-core/issues/30315

  @Test
  void stoppingTheOldestNodeDelaysRequestsToNewShards() {
    assertThat(delayOfStopping("n1")).isGreaterThan(ofMillis(100));
    assertThat(delayOfStopping("n3")).isLessThan(ofMillis(20));
  }

  private static Duration delayOfStopping(String node) {
    try (var sim = bank(3, "").start()) {
      serve(sim);
      var outages =
          Outages.measure(
              sim,
              ofMillis(100),
              List.of("a new account"),
              (system, any) -> Bank.deposit(system, "opened-" + sim.time().toMillis()));
      sim.node(node).stop();
      sim.runFor(ofSeconds(12));
      return outages.longest().duration();
    }
  }

  // https://github.com/akka/akka-core/issues/22064

  @Test
  void newCoordinatorWaitsForTheMinimumNumberOfMembers() {
    var minimum = "pekko.cluster.role.bank.min-nr-of-members = ";
    assertThat(outageOfLosingTheOldest(minimum + 3)).isGreaterThan(ofSeconds(119));
    assertThat(outageOfLosingTheOldest(minimum + 2)).isLessThan(ofSeconds(60));
  }

  private static Duration outageOfLosingTheOldest(String settings) {
    try (var sim = bank(3, settings).start()) {
      var outages = serve(sim);
      sim.node("n1").kill();
      sim.runFor(ofMinutes(2));
      return outages.longest().duration();
    }
  }

  // https://github.com/akkadotnet/akka.net/issues/8147

  @Test
  void shardThatWaitsForItsLeaseIgnoresTheHandOff() {
    var phaseTimeout = ofSeconds(10); // of cluster-sharding-shutdown-region
    assertThat(timeToLeave("node-n3")).isGreaterThan(phaseTimeout);
    assertThat(timeToLeave("no-node")).isLessThan(phaseTimeout);
  }

  private static Duration timeToLeave(String refusedHost) {
    var settings =
        """
        pekko.cluster.sharding.use-lease = refusing-lease
        refusing-lease { lease-class = "%s", refused-host = %s }
        """
            .formatted(RefusingLease.class.getName(), refusedHost);
    try (var sim = bank(3, settings).start()) {
      serve(sim);
      Duration start = sim.time();
      sim.node("n3").stop();
      sim.eventually(ofMinutes(1), "n3 exits", () -> !sim.node("n3").isUp());
      return sim.time().minus(start);
    }
  }

  /** A lease that one host never gets, as if another node held it. */
  public static final class RefusingLease extends Lease {

    private final LeaseSettings settings;
    private final boolean isGranted;

    public RefusingLease(LeaseSettings settings, ExtendedActorSystem system) {
      this.settings = settings;
      isGranted = !settings.ownerName().contains(settings.leaseConfig().getString("refused-host"));
    }

    @Override
    public LeaseSettings getSettings() {
      return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
      return CompletableFuture.completedFuture(isGranted);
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
      return isGranted;
    }
  }

  // https://github.com/akka/akka-management/pull/749

  @Test
  void bootstrapFormsASecondClusterBehindAPartition() {
    var discovery = "pekko.management.cluster.bootstrap.contact-point-discovery.";
    assertThat(clustersAfterAPartition(discovery + "contact-with-all-contact-points = off"))
        .hasSize(2);
    assertThat(clustersAfterAPartition(discovery + "contact-with-all-contact-points = on"))
        .hasSize(1);
  }

  private static List<List<SimulatedNode>> clustersAfterAPartition(String settings) {
    var world =
        Simulation.seeded(SEED)
            .nodes(5, node -> bootstrapped())
            .config(Bank.SETTINGS + "pekko.discovery.method = kubernetes-api")
            .config(settings);
    try (var sim = world.onExit((node, reason) -> node.restart()).start()) {
      sim.eventually(ofMinutes(1), "a cluster forms", sim.cluster()::isWhole);
      var cut = sim.network().partition(ids("n1", "n2"), ids("n3", "n4", "n5"));
      sim.runFor(ofMinutes(1));
      cut.heal();
      sim.runFor(ofSeconds(30));
      return sim.cluster().clusters();
    }
  }

  private static Behavior<Void> bootstrapped() {
    return Behaviors.setup(
        context -> {
          PekkoManagement.get(context.getSystem()).start();
          ClusterBootstrap.get(context.getSystem()).start();
          return Behaviors.empty();
        });
  }
}
