package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Tag;

/** The number of groups is raised node by node, under faults, while sharded carts are filled. */
@Tag("sweep")
class GrowthTest {

  private final Carts carts = new Carts();

  @Tag("slow")
  @SimulationTest(seeds = 2)
  void cartsAndTheirReaderContinueWhileOneGroupSplitsIntoFour(long seed) {
    var world = carts.keepingEvents().world(seed, 3).config("troupe.cluster-journal.groups = 1");
    try (var sim = world.onExit((node, why) -> node.restart()).start()) {
      sim.runFor(Duration.ofSeconds(30));
      carts.fill(sim, Duration.ofSeconds(150));
      var reader = new Reader(sim);
      for (SimulatedNode node : sim.nodes()) {
        reader.followFor(Duration.ofSeconds(20));
        node.configure("troupe.cluster-journal.groups = 4");
        node.kill();
        node.restart();
      }
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PARTITION, Fault.PAUSE)
              .every(Duration.ofSeconds(8))
              .lasting(Duration.ofSeconds(4))
              .until(Duration.ofSeconds(140)));
      reader.followFor(Duration.ofSeconds(240));
      carts.assertNothingLost(sim);
      reader.followFor(Duration.ofSeconds(10));
      carts.heard.forEach(
          (cart, pieces) ->
              assertThat(reader.numbers.get("cart|" + cart))
                  .isEqualTo(LongStream.rangeClosed(1, pieces).boxed().toList()));
      assertThat(groupsOfCarts(sim)).containsExactly(0, 1, 2, 3);
    }
  }

  private Set<Integer> groupsOfCarts(Simulation sim) {
    var groups = new TreeSet<Integer>();
    for (String cart : carts.heard.keySet()) {
      String id = "cart|" + cart;
      for (SimulatedNode node : sim.nodes()) {
        node.call(
            "ask",
            system ->
                JournalRuntime.in(system)
                    .read(Slices.of(id), it -> new ReadHighest(id))
                    .thenAccept(it -> groups.add(it.share().group())));
      }
    }
    sim.runFor(Duration.ofSeconds(5));
    return groups;
  }

  /** Follows all events, and resumes from its offset on each node in turn. */
  private static final class Reader {
    private static final Duration TURN = Duration.ofSeconds(5);

    private final Map<String, List<Long>> numbers = new TreeMap<>();
    private final Simulation sim;
    private Offset offset = Offset.noOffset();
    private int turns;

    Reader(Simulation sim) {
      this.sim = sim;
    }

    void followFor(Duration time) {
      for (int i = 0; i < time.dividedBy(TURN); i++) {
        int turn = ++turns;
        sim.nodes().get(turn % sim.nodes().size()).call("follow", system -> follow(system, turn));
        sim.runFor(TURN);
      }
    }

    private void follow(ActorSystem<?> system, int turn) {
      PersistenceQuery.get(system)
          .getReadJournalFor(ClusterReadJournal.class, ClusterReadJournal.IDENTIFIER)
          .eventsBySlices("cart", 0, Slices.ALL.to(), offset)
          .takeWithin(TURN)
          .takeWhile(any -> turn == turns)
          .runForeach(
              event -> {
                numbers
                    .computeIfAbsent(event.persistenceId(), id -> new ArrayList<>())
                    .add(event.sequenceNr());
                offset = event.offset();
              },
              system);
    }
  }
}
