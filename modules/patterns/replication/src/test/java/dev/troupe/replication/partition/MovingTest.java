package dev.troupe.replication.partition;

import static dev.troupe.time.version.VersionVector.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.partition.Partitioning.GetRing;
import dev.troupe.replication.partition.Partitioning.Join;
import dev.troupe.replication.partition.Partitioning.Kept;
import dev.troupe.replication.partition.Partitioning.Leave;
import dev.troupe.replication.partition.Partitioning.Ring;
import dev.troupe.replication.store.Client;
import dev.troupe.replication.store.History;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Settings;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** Nodes join and leave while clients read and write. */
@Tag("slow")
@Tag("sweep")
class MovingTest {

  private static final StoreSettings THREE = store("n1, n2, n3");
  private static final StoreSettings FIVE = store("n1, n2, n3, n4, n5");

  private final History history = new History(FIVE, false);
  private final SortedMap<String, String> texts = new TreeMap<>();
  private final long[] version = {0};

  private static StoreSettings store(String nodes) {
    return Settings.store("nodes = [" + nodes + "], partitions = 16, timeout = 1s");
  }

  private static Function<NodeContext, Behavior<?>> home(StoreSettings settings) {
    return node ->
        Behaviors.<Store.Command>setup(
            context -> {
              var config = context.getSystem().settings().config();
              return HintedStore.create(
                  node,
                  settings,
                  HintsSettings.from(config),
                  AntiEntropySettings.from(config),
                  Sharing.agreed(new Board(node, context.getSystem())),
                  false);
            });
  }

  /** Starts a ring of three nodes; the others join later. */
  private Simulation start(long seed) {
    var sim =
        Simulation.seeded(seed)
            .node("board", node -> Board.create(node, texts, version))
            .node("n1", home(THREE))
            .node("n2", home(THREE))
            .node("n3", home(THREE))
            .node("n4", home(FIVE))
            .node("n5", home(FIVE))
            .node("c1", node -> Client.create(node, FIVE, history, 12, Duration.ofMillis(50)))
            .node("c2", node -> Client.create(node, FIVE, history, 12, Duration.ofMillis(50)))
            .start();
    sim.node("n4").crash();
    sim.node("n5").crash();
    sim.always(
        "what was promised",
        () -> {
          if (!history.broken().isEmpty()) {
            throw new AssertionError(history.broken().toString());
          }
          return true;
        });
    return sim;
  }

  private static Ring ask(
      Simulation sim, String at, Function<ActorRef<Ring>, Partitioning.Command> question) {
    return ask(sim, at, Partitioning.KEY, question);
  }

  private static <Q, R> R ask(
      Simulation sim, String at, ProtocolKey<Q> key, Function<ActorRef<R>, Q> question) {
    List<R> answers = new ArrayList<>();
    sim.node(at)
        .call(
            "ask",
            system -> {
              ActorRef<R> heard =
                  system.systemActorOf(
                      Behaviors.<R>receiveMessage(
                          reply -> {
                            answers.add(reply);
                            return Behaviors.stopped();
                          }),
                      "asker-" + sim.steps(),
                      Props.empty());
              sim.node(at).discovery().peers(key).tell(new NodeId(at), question.apply(heard));
            });
    sim.eventually(Duration.ofSeconds(5), "an answer", () -> !answers.isEmpty());
    return answers.getFirst();
  }

  private static List<Integer> kept(Ring ring) {
    return ring.kept().stream().map(Kept::partitions).sorted().toList();
  }

  private static void awaitMoved(Simulation sim, Integer... kept) {
    for (int second = 0; second < 120; second++) {
      sim.runFor(Duration.ofSeconds(1));
      var ring = ask(sim, "n2", GetRing::new);
      if (ring.moving() == 0 && kept(ring).equals(List.of(kept))) {
        return;
      }
    }
    throw new AssertionError(ask(sim, "n2", GetRing::new).toString());
  }

  /** Faults hit nodes that copy, that are copied from, or that have just adopted an epoch. */
  @SimulationTest(
      seeds = 5,
      also = 44,
      mustReach = {"crash", "pause"})
  void ringChangesCompleteUnderFaults(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.nemesis(Nemesis.chaos().mostDown(1).until(sim.time().plusSeconds(60)));
      sim.runFor(Duration.ofSeconds(5));
      sim.node("n4").restart();
      sim.runFor(Duration.ofSeconds(15));
      sim.node("n5").restart();
      sim.runFor(Duration.ofSeconds(45));
      ask(sim, "n3", to -> new Leave(new NodeId("n1"), false, to));
      awaitMoved(sim, 0, 12, 12, 12, 12);
      assertThat(history.acknowledged).isGreaterThan(100);
    }
  }

  /** Another client has overwritten or deleted an entry. Each node keeps its last valid ring. */
  @SimulationTest(seeds = 1)
  void malformedRingIsIgnored(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      var good = new TreeMap<>(texts);
      for (var damage :
          List.<Consumer<SortedMap<String, String>>>of(
              it -> it.put("partition/3", "mine"),
              it -> it.put("partition/x", good.get("partition/3")),
              it -> it.put("partition/99", good.get("partition/3")),
              it -> it.put("node/n1", "late"),
              it -> it.put("node/ä", "in"),
              it -> it.remove("partition/3"),
              it -> it.remove("partition/15"),
              SortedMap::clear)) {
        damage.accept(texts);
        version[0]++;
        var damaged = new TreeMap<>(texts);
        sim.runFor(Duration.ofSeconds(2));
        sim.node("n1").crash();
        sim.node("n1").restart();
        sim.runFor(Duration.ofSeconds(2));
        int before = history.acknowledged;
        sim.runFor(Duration.ofSeconds(5));
        assertThat(history.acknowledged).isGreaterThan(before + 10);
        assertThat(texts).isEqualTo(damaged);
        texts.clear();
        texts.putAll(good);
        version[0]++;
        sim.runFor(Duration.ofSeconds(2));
        assertThat(kept(ask(sim, "n3", GetRing::new))).containsExactly(16, 16, 16);
      }
    }
  }

  /** No client reads or writes these keys, so only copying can bring them. */
  @SimulationTest(seeds = 2)
  void rejoiningNodeCopiesBeforeServingReads(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.node("n4").restart();
      awaitMoved(sim, 12, 12, 12, 12);
      var value = Bytes.of("kept");
      for (int i = 0; i < 40; i++) {
        String key = "cold-" + i;
        Store.PutReply put =
            ask(sim, "n2", Store.KEY, to -> new Store.Put(key, value, EMPTY, Level.ALL, to));
        assertThat(put).isInstanceOf(Store.Written.class);
      }
      ask(sim, "n3", to -> new Leave(new NodeId("n1"), false, to));
      awaitMoved(sim, 0, 16, 16, 16);
      ask(sim, "n3", to -> new Join(new NodeId("n1"), to));
      awaitMoved(sim, 12, 12, 12, 12);
      for (int i = 0; i < 40; i++) {
        String key = "cold-" + i;
        Store.GetReply got = ask(sim, "n1", Store.KEY, to -> new Store.Get(key, Level.ONE, to));
        assertThat(((Store.Found) got).siblings().versions()).as(key).hasSize(1);
      }
    }
  }

  @SimulationTest(seeds = 5)
  void joinsAndLeaveLoseNoWrite(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.runFor(Duration.ofSeconds(5));
      int before = history.acknowledged;
      assertThat(before).isGreaterThan(20);
      sim.node("n4").restart();
      awaitMoved(sim, 12, 12, 12, 12);
      sim.node("n5").restart();
      awaitMoved(sim, 9, 9, 10, 10, 10);
      ask(sim, "n3", to -> new Leave(new NodeId("n1"), false, to));
      awaitMoved(sim, 0, 12, 12, 12, 12);
      sim.node("n1").crash();
      sim.runFor(Duration.ofSeconds(5));
      assertThat(history.acknowledged).isGreaterThan(before + 100);
      assertThat(history.reads).isGreaterThan(100);
    }
  }

  /** No other node can take the partitions that were moving to the lost one. */
  @SimulationTest(seeds = 1)
  void moveToLostNodeIsRolledBack(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.node("n4").restart();
      sim.eventually(
          Duration.ofSeconds(10),
          "a move",
          () -> texts.values().stream().anyMatch(it -> it.contains("n4")));
      sim.node("n4").crash();
      ask(sim, "n3", to -> new Leave(new NodeId("n4"), true, to));
      awaitMoved(sim, 0, 16, 16, 16);
    }
  }

  @SimulationTest(seeds = 1)
  void newReplicaThatCrashesBeforeItHearsOfTheFinishedMoveCountsInReads(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.node("n4").restart();
      sim.eventually(
          Duration.ofSeconds(10),
          "a finished move",
          () -> texts.values().stream().anyMatch(it -> it.matches("\\d+ \\S*n4\\S* .*")));
      sim.node("n4").kill();
      sim.runFor(Duration.ofSeconds(2));
      sim.node("n4").restart();
      awaitMoved(sim, 12, 12, 12, 12);
      sim.runFor(Duration.ofSeconds(2));
      Store.Home status = ask(sim, "n4", Store.KEY, Store.GetHome::new);
      assertThat(status.copying()).isZero();
    }
  }

  @SimulationTest(seeds = 1)
  void hintsForDepartedNodeAreDeleted(long seed) {
    try (var sim = start(seed)) {
      awaitMoved(sim, 16, 16, 16);
      sim.node("n4").restart();
      awaitMoved(sim, 12, 12, 12, 12);
      var lost = new NodeId("n1");
      sim.node("n1").crash();
      sim.runFor(Duration.ofSeconds(5));
      Supplier<List<Long>> bytes =
          () -> {
            Hints.Figures figures = ask(sim, "n2", Hints.KEY, Hints.GetFigures::new);
            return figures.targets().stream()
                .filter(it -> it.target().equals(lost))
                .map(it -> it.bytes())
                .toList();
          };
      assertThat(bytes.get().getFirst()).isPositive();
      ask(sim, "n3", to -> new Leave(lost, true, to));
      awaitMoved(sim, 0, 16, 16, 16);
      sim.node("n2").crash();
      sim.node("n2").restart();
      sim.runFor(Duration.ofSeconds(3));
      assertThat(bytes.get()).containsExactly(0L);
    }
  }
}
