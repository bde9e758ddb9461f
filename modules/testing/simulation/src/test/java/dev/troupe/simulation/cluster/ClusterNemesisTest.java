package dev.troupe.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeContext;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The effects of a nemesis on nodes that form a Pekko Cluster. */
@Tag("slow")
class ClusterNemesisTest {

  private final List<String> faults = new ArrayList<>();

  /** Starts a shop, waits until its cluster has formed, and starts the nemesis. */
  private Simulation shop(Nemesis nemesis, Duration time) {
    var shop = new Shop();
    var sim = shop.nodes(1, 5).start();
    shop.onExit = SimulatedNode::restart;
    Shop.awaitWholeCluster(sim);
    sim.trace()
        .listen(
            entry -> {
              if (entry.kind().equals("fault")) {
                faults.add(entry.what() + " " + entry.subject());
              }
            });
    sim.nemesis(nemesis.until(time));
    return sim;
  }

  @Test
  void rollingRestartKeepsANodeDownAlthoughOnExitRestartsIt() {
    var world =
        Simulation.seeded(1)
            .nodes(3, node -> Behaviors.empty())
            .config("pekko.actor.provider = cluster");
    try (var sim = world.onExit((node, reason) -> node.restart()).start()) {
      Shop.awaitWholeCluster(sim);
      var rolling = Nemesis.cluster().with(Fault.ROLLING_RESTART).every(Duration.ofSeconds(2));
      sim.nemesis(rolling.lasting(Duration.ofDays(1)).until(Duration.ofSeconds(40)));
      sim.runFor(Duration.ofSeconds(39)).mustReach("ended");
      assertThat(sim.timesReached("start")).isZero();
      assertThat(up(sim.runUntilFaultsEnd())).isEqualTo(3);
    }
  }

  @Test
  void rollingRestartRestartsOneNodeAtATime() {
    var rolling = Nemesis.cluster().with(Fault.ROLLING_RESTART).every(Duration.ofMinutes(1));
    try (var sim = shop(rolling, Duration.ofMinutes(5))) {
      sim.always("one is away", () -> up(sim) >= 4);
      sim.runFor(Duration.ofMinutes(5));
      assertThat(faults)
          .containsSubsequence("stop n1", "start n1", "stop n2", "start n2", "stop n5", "start n5");
      sim.mustReach("ended");
      Shop.awaitWholeCluster(sim);
    }
  }

  @Test
  void coordinatorsNodeIsKilledPausedOrIsolated() {
    var lost = Nemesis.cluster().with(Fault.SINGLETON_LOST);
    List<Boolean> hits = new ArrayList<>();
    try (var sim = shop(lost, Duration.ofMinutes(20))) {
      sim.trace()
          .listen(
              entry -> {
                faults.add(entry.what());
                if (List.of("kill", "pause").contains(entry.what())) {
                  var victim = sim.node(entry.subject());
                  hits.add(sim.cluster().singleton("cartCoordinator").contains(victim));
                }
              });
      sim.runFor(Duration.ofMinutes(20));
      assertThat(faults).contains("kill", "pause", "cut");
      assertThat(hits).isNotEmpty().doesNotContain(false);
      Shop.awaitWholeCluster(sim);
    }
  }

  /** The first seed node reaches no other, and forms a second cluster. */
  @Test
  void seedNodesThatRestartTogetherFormAClusterOfTheirOwn() {
    var restart = Nemesis.cluster().with(Fault.SEEDS_RESTART).lasting(Duration.ofSeconds(3));
    try (var sim = shop(restart, Duration.ZERO)) {
      for (SimulatedNode seed : sim.nodes().subList(0, 3)) {
        seed.kill();
        seed.restart(); // and is younger than n4 from now on
        Shop.awaitWholeCluster(sim);
      }
      assertThat(sim.cluster().singleton("cartCoordinator")).containsExactly(sim.node("n4"));
      faults.clear();
      sim.nemesis(restart.every(Duration.ofSeconds(20)).until(Duration.ofMinutes(1)));
      sim.eventually(Duration.ofMinutes(2), "there are two coordinators", () -> both(sim));
      assertThat(faults)
          .startsWith("kill n1", "kill n2", "kill n3", "start n1", "start n2", "start n3");
      sim.runFor(Duration.ofMinutes(1)); // n4 and n5 are the minority
      Shop.awaitWholeCluster(sim);
    }
  }

  @Test
  void clusterFaultsSpareAClientThatIsASeedAndHostsASingleton() {
    Function<NodeContext, Behavior<?>> guardian =
        node ->
            Behaviors.setup(
                context -> {
                  ClusterSingleton.get(context.getSystem())
                      .init(SingletonActor.of(Behaviors.empty(), "only"));
                  return Behaviors.empty();
                });
    var world = Simulation.seeded(1).config("pekko.actor.provider = cluster");
    try (var sim = world.client("client", guardian).nodes(3, guardian).start()) {
      SimulatedNode client = sim.node("client");
      sim.eventually(Duration.ofMinutes(1), "whole", sim.cluster()::isWhole);
      assertThat(sim.cluster().singleton("only")).containsExactly(client);
      sim.always("the client runs", () -> client.isUp() && !client.isPaused());
      for (Fault fault :
          List.of(Fault.SINGLETON_LOST, Fault.ROLLING_RESTART, Fault.SEEDS_RESTART)) {
        var nemesis = Nemesis.cluster().with(fault).every(Duration.ofSeconds(2));
        sim.nemesis(nemesis.until(Duration.ofSeconds(15))).runUntilFaultsEnd();
      }
      sim.mustReach("stop", "kill");
    }
  }

  private static boolean both(Simulation sim) {
    return sim.cluster().singleton("cartCoordinator").size() == 2;
  }

  private static long up(Simulation sim) {
    return sim.nodes().stream().filter(SimulatedNode::isUp).count();
  }
}
