package dev.troupe.transactions.placement;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.Check;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members are numbered by age, oldest first. The actor never runs on two of them. */
@Tag("slow")
@Tag("sweep")
class PlacementTest {

  private static final Duration MARGIN = ofSeconds(5);

  private final Map<String, Placement> placements = new TreeMap<>();
  private final Map<String, ActorRef<String>> proxies = new TreeMap<>();
  private final List<String> running = new ArrayList<>();
  private final List<String> received = new ArrayList<>();
  private List<String> byAge;

  private Simulation start(long seed) {
    var sim =
        Simulation.seeded(seed)
            .config(
                """
                pekko.actor.provider = cluster
                pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
                pekko.cluster.split-brain-resolver.stable-after = 5s
                pekko.persistence.journal.plugin = shared
                """)
            .check(Check.CHILDREN_WATCHED)
            .nodes(
                4,
                node ->
                    Behaviors.setup(
                        context -> {
                          placements.put(node.id().name(), new Placement(context.getSystem()));
                          return Behaviors.empty();
                        }))
            .start();
    sim.eventually(ofMinutes(1), "the cluster forms", sim.cluster()::isWhole);
    byAge =
        placements.keySet().stream()
            .sorted(
                Comparator.comparing(
                    it -> Cluster.get(placements.get(it).system()).selfMember(),
                    Member.ageOrdering()))
            .toList();
    return sim.always(
        "one instance", () -> running.stream().filter(it -> sim.node(it).isUp()).count() <= 1);
  }

  private Behavior<String> work(String node) {
    return Behaviors.setup(
        context -> {
          running.add(node);
          return Behaviors.receive(String.class)
              .onAnyMessage(
                  message -> {
                    received.add(message);
                    return Behaviors.same();
                  })
              .onSignal(
                  PostStop.class,
                  stop -> {
                    running.remove(node);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private void register(Simulation sim, int... ranks) {
    for (int rank : ranks) {
      String node = byAge.get(rank);
      sim.node(node)
          .call(
              "register",
              system -> proxies.put(node, placements.get(node).oncePerJournal("work", work(node))));
    }
  }

  /** Does what a node does whose settings give Pekko's singletons a role or a lease. */
  private void registerSingleton(Simulation sim, int rank) {
    String node = byAge.get(rank);
    sim.node(node)
        .call(
            "register",
            system ->
                proxies.put(
                    node,
                    ClusterSingleton.get(system)
                        .init(SingletonActor.of(work(node), "troupe-work"))));
  }

  private void awaitHost(Simulation sim, int rank, Duration timeout) {
    sim.eventually(timeout, "it runs on member " + rank, () -> running.contains(byAge.get(rank)));
  }

  private void assertAllReachIt(Simulation sim) {
    sim.runFor(ofSeconds(2));
    received.clear();
    var senders = proxies.keySet().stream().filter(it -> sim.node(it).isUp()).toList();
    senders.forEach(it -> sim.node(it).call("send", system -> proxies.get(it).tell(it)));
    sim.eventually(ofSeconds(3), "all messages arrive", () -> received.containsAll(senders));
  }

  private void stop(Simulation sim, int rank) {
    proxies.remove(byAge.get(rank));
    sim.node(byAge.get(rank)).stop();
  }

  @SimulationTest(seeds = 3)
  void runsOnTheOldestMemberThatHasRegisteredIt(long seed) {
    try (var sim = start(seed)) {
      register(sim, 3);
      awaitHost(sim, 3, ofMillis(200));
      register(sim, 2, 1);
      String client = byAge.getFirst();
      sim.node(client)
          .call(
              "find",
              it -> proxies.put(client, placements.get(client).<String>find("work").orElseThrow()));
      assertAllReachIt(sim);
      awaitHost(sim, 1, ofSeconds(11));
      assertThat(sim.cluster().singleton("troupe-work")).containsExactly(sim.node(byAge.get(1)));
      stop(sim, 1);
      awaitHost(sim, 2, ofMillis(500));
      assertAllReachIt(sim);
    }
  }

  @SimulationTest(seeds = 10)
  void membersThatRegisterAtAlmostTheSameTimeStartOneInstance(long seed) {
    var random = new SplittableRandom(seed);
    try (var sim = start(seed)) {
      for (int rank = 3; rank >= 0; rank--) {
        register(sim, rank);
        sim.runFor(Duration.ofNanos(random.nextInt(3_000_000)));
      }
      awaitHost(sim, 0, ofSeconds(11));
      assertAllReachIt(sim);
    }
  }

  @SimulationTest(seeds = 3)
  void isolatedHostIsReplacedOneMarginAfterItsRemoval(long seed) {
    try (var sim = start(seed)) {
      register(sim, 1, 2, 3);
      awaitHost(sim, 1, ofSeconds(11));
      assertAllReachIt(sim);
      var host = sim.node(byAge.get(1)).id();
      var rest =
          sim.nodes().stream().map(SimulatedNode::id).filter(it -> !it.equals(host)).toList();
      sim.network().partition(List.of(host), rest);
      var next = Cluster.get(placements.get(byAge.get(2)).system());
      sim.eventually(ofMinutes(1), "it is removed", () -> next.state().members().size() == 3);
      sim.runFor(MARGIN.minusMillis(100));
      assertThat(running).doesNotContain(byAge.get(2));
      awaitHost(sim, 2, ofMillis(200));
    }
  }

  @SimulationTest(seeds = 3)
  void takesOverFromAClusterSingletonAndHandsBackToOne(long seed) {
    try (var sim = start(seed)) {
      registerSingleton(sim, 0);
      registerSingleton(sim, 2);
      awaitHost(sim, 0, ofSeconds(1));
      register(sim, 1, 3);
      assertAllReachIt(sim);
      stop(sim, 0);
      sim.eventually(ofSeconds(8), "the singleton stops", running::isEmpty);
      awaitHost(sim, 1, ofMillis(500));
      assertAllReachIt(sim);
      stop(sim, 1);
      awaitHost(sim, 2, MARGIN.plusSeconds(10));
      assertAllReachIt(sim);
    }
  }

  @Test
  void hostDrainsBeforeTheNextTakesOver() {
    try (var sim = start(1)) {
      register(sim, 0, 1);
      awaitHost(sim, 0, ofSeconds(11));
      var host = sim.node(byAge.getFirst());
      var drained = new CompletableFuture<Void>();
      host.call(
          "set", it -> placements.get(host.id().name()).drainOnShutdown("work", () -> drained));
      sim.runFor(ofSeconds(1));
      stop(sim, 0);
      sim.runFor(ofSeconds(3));
      assertThat(running).containsExactly(host.id().name());
      host.call("finish", it -> drained.complete(null));
      awaitHost(sim, 1, ofMillis(500));
    }
  }

  @Test
  void cancelledRequestsAndResendsDoNotPileUpBeforeTheActorRuns() {
    try (var sim = start(1)) {
      String client = byAge.getFirst();
      var reply = new CompletableFuture<Void>();
      sim.node(client)
          .call(
              "send",
              it -> {
                placements.get(client).request("work", "cancelled", reply);
                var awaited = new CompletableFuture<Void>();
                placements.get(client).request("work", "awaited", awaited);
                placements.get(client).request("work", "awaited", awaited);
              });
      sim.runFor(ofSeconds(1));
      reply.cancel(false);
      register(sim, 2);
      sim.runFor(ofSeconds(2));
      assertThat(received).containsExactly("awaited");
    }
  }
}
