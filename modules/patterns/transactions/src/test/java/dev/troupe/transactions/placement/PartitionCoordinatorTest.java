package dev.troupe.transactions.placement;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.calendar.ClusterCalendar;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No partition ever runs on two nodes. */
@Tag("slow")
@Tag("sweep")
class PartitionCoordinatorTest {

  /** Its partitions take all their time to drain. */
  private record Work(int count, List<Integer> running) implements Partitions.Work {
    @Override
    public Behavior<?> layout(Consumer<List<Integer>> report) {
      report.accept(List.of(count));
      return Behaviors.empty();
    }

    @Override
    public Behavior<?> partition(int index) {
      running.add(index);
      return Behaviors.receive(Object.class)
          .onAnyMessage(any -> Behaviors.same())
          .onSignal(
              PostStop.class,
              stop -> {
                running.remove((Integer) index);
                return Behaviors.same();
              })
          .build();
    }

    @Override
    public boolean isLazy() {
      return false;
    }

    @Override
    public Object drain(Runnable drained) {
      return "drain";
    }

    @Override
    public void route(ActorContext<?> host, Object message) {
      throw new UnsupportedOperationException();
    }
  }

  private final Map<String, Placement> placements = new TreeMap<>();
  private final Map<String, Work> work = new TreeMap<>();

  private Simulation start(long seed, int partitions) {
    var sim =
        Simulation.seeded(seed)
            .config(
                """
                pekko.actor.provider = cluster
                pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
                pekko.cluster.split-brain-resolver.stable-after = 10s
                pekko.persistence.journal.plugin = shared
                troupe.voters = [n1, n2, n3, n4]
                """)
            .nodes(
                4,
                node ->
                    Behaviors.setup(
                        context -> {
                          String name = node.id().name();
                          work.put(name, new Work(partitions, new ArrayList<>()));
                          placements.put(name, new Placement(context.getSystem()));
                          placements.get(name).spread("work", any -> work.get(name));
                          return Behaviors.empty();
                        }))
            .start();
    sim.always("one instance", () -> running(sim).size() == Set.copyOf(running(sim)).size());
    sim.eventually(ofMinutes(1), "the cluster forms", sim.cluster()::isWhole);
    return sim.runFor(ofSeconds(15));
  }

  private List<Integer> running(Simulation sim) {
    return work.keySet().stream()
        .filter(it -> sim.node(it).isUp())
        .flatMap(it -> work.get(it).running().stream())
        .toList();
  }

  private static SimulatedNode coordinator(Simulation sim) {
    return sim.cluster().singleton("troupe-work").getFirst();
  }

  @Test
  void newCoordinatorAwaitsTheMarginOfAHostThatWasRemovedBeforeItStarted() {
    try (var sim = start(1, 8)) {
      var first = coordinator(sim);
      var paused = sim.nodes().reversed().stream().filter(it -> it != first).findFirst().get();
      var cluster = Cluster.get(placements.get(first.id().name()).system());
      paused.pause();
      sim.eventually(ofMinutes(1), "its removal", () -> cluster.state().members().size() == 3);
      first.stop();
      sim.runFor(ofSeconds(8));
      paused.crash();
      sim.eventually(ofSeconds(10), "all run", () -> running(sim).size() == 8);
    }
  }

  @Test
  void clusterStaysUpgradedWhenAHostWithoutPartitionsTakesOver() {
    try (var sim = start(1, 1)) {
      assertThat(placements.values()).allMatch(it -> it.isUpgraded("work"));
      placements.remove(coordinator(sim).id().name());
      coordinator(sim).crash();
      assertThat(running(sim.runFor(ofSeconds(40)))).hasSize(1);
      assertThat(placements.values()).allMatch(it -> it.isUpgraded("work"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[n1, n2]", "[elsewhere]"})
  void hostWithAWrongClockRunsPartitionsOnlyAtTheTimeOfTheOther(String voters) {
    var calendars = new TreeMap<String, ClusterCalendar>();
    try (var sim =
        Simulation.seeded(1)
            .config(
                "pekko.actor.provider = cluster, pekko.persistence.journal.plugin = shared, troupe.voters = "
                    + voters)
            .nodes(
                2,
                node ->
                    Behaviors.setup(
                        context -> {
                          String name = node.id().name();
                          work.put(name, new Work(2, new ArrayList<>()));
                          new Placement(context.getSystem())
                              .spread(
                                  "work",
                                  it -> {
                                    calendars.put(name, it.calendar());
                                    return work.get(name);
                                  });
                          return Behaviors.empty();
                        }))
            .start()) {
      var wrong = sim.runFor(ofSeconds(30)).node("n2");
      var tomorrow = calendars.get("n1").now().plus(ofDays(1));
      wrong.stop();
      sim.eventually(ofMinutes(1), "an exit", () -> !wrong.isUp());
      wrong.clocks().jump(ofDays(365));
      wrong.restart();
      sim.always(
          "the right time",
          () ->
              work.keySet().stream()
                  .filter(it -> !work.get(it).running().isEmpty())
                  .allMatch(it -> calendars.get(it).now().isBefore(tomorrow)));
      sim.runFor(ofMinutes(3));
      assertThat(work.values()).allMatch(it -> it.running().size() == 1);
    }
  }

  @SimulationTest(seeds = 3)
  void partitionsSpreadEvenlyAgainAfterRestartsAndShortOutages(long seed) {
    var random = new Random(seed);
    try (var sim = start(seed, 8)) {
      for (int round = 0; round < 6; round++) {
        var node = sim.nodes().get(random.nextInt(4));
        sim.network().cut(sim.node("n" + (1 + round % 2)).id(), sim.node("n3").id());
        if (random.nextBoolean()) {
          node.stop();
        } else {
          node.crash();
        }
        sim.runFor(ofSeconds(random.nextInt(4))).network().healAll();
        sim.eventually(ofMinutes(1), "an exit", () -> !node.isUp());
        node.restart();
        sim.runFor(ofSeconds(1)).eventually(ofMinutes(2), "it joins", sim.cluster()::isWhole);
      }
      sim.runFor(ofSeconds(40));
      assertThat(work.values()).allMatch(it -> it.running().size() == 2);
    }
  }

  @Test
  void simulationSeesThePartitionsThatASplitBrainRunsTwice() {
    try (var sim =
        Simulation.seeded(1)
            .config("pekko.actor.provider = cluster, pekko.persistence.journal.plugin = shared")
            .nodes(
                2,
                node ->
                    Behaviors.setup(
                        context -> {
                          new Placement(context.getSystem())
                              .spread("work", any -> new Work(1, new ArrayList<>()));
                          return Behaviors.empty();
                        }))
            .start()) {
      assertThat(sim.runFor(ofSeconds(20)).cluster().entitiesRunningTwice()).isEmpty();
      sim.network().cut(sim.node("n1").id(), sim.node("n2").id());
      sim.network().cut(sim.node("n2").id(), sim.node("n1").id());
      for (var node : sim.runFor(ofSeconds(15)).nodes()) {
        node.call(
            "down",
            it ->
                Cluster.get(it)
                    .state()
                    .getUnreachable()
                    .forEach(other -> Cluster.get(it).down(other.address())));
      }
      assertThat(sim.runFor(ofSeconds(20)).cluster().entitiesRunningTwice())
          .containsOnlyKeys("troupe-partitions-work/partition-0");
    }
  }
}
