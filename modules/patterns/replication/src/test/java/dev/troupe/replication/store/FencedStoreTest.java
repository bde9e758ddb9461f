package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Store.FencedReply;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.StaleToken;
import dev.troupe.replication.store.Store.Tried;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.Fault;
import dev.troupe.simulation.Nemesis;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A write of a replaced holder is never read, whichever replica it reaches, and when. */
@Tag("slow")
@Tag("sweep")
class FencedStoreTest {

  private static final String KEY = "ledger";

  private static List<FencedReply> put(
      Simulation sim, NodeId node, long token, String value, VersionVector context) {
    return Stores.ask(
        sim,
        node,
        (ActorRef<FencedReply> to) ->
            new Store.PutFenced(
                KEY, Optional.of(Bytes.of(value)), context, Level.QUORUM, token, to));
  }

  private static FencedReply put(long seed, String settings, Level level) {
    var store = Settings.store(settings + ", timeout = 1s");
    NodeId node = store.ring().nodes().getFirst();
    try (var sim =
        Simulation.seeded(seed)
            .nodes(5, it -> StoreKeeper.create(it, store, Hinting.none()))
            .start()) {
      sim.runFor(Duration.ofSeconds(1));
      var value = Optional.of(Bytes.of("value"));
      List<FencedReply> told =
          Stores.ask(
              sim, node, to -> new Store.PutFenced(KEY, value, VersionVector.EMPTY, level, 1, to));
      sim.eventually(Duration.ofSeconds(5), "an answer", () -> !told.isEmpty());
      return told.getFirst();
    }
  }

  /** Otherwise the next fenced write might not see the token, and accept an older one. */
  @SimulationTest(seeds = 1)
  void aTokenNeedsALevelThatAQuorumReadMeets(long seed) {
    String near = "zones { here = [n1, n2], there = [n3, n4, n5] }";
    for (Level level : List.of(Level.ONE, Level.SLOPPY, Level.ZONE)) {
      assertThat(put(seed, near, level))
          .as("%s", level)
          .isInstanceOfSatisfying(
              Tried.class, it -> assertThat(it.outcome()).isInstanceOf(Store.Refused.class));
    }
    for (FencedReply taken :
        List.of(put(seed, near, Level.QUORUM), put(seed, "zones {}", Level.ZONE))) {
      assertThat(taken)
          .isInstanceOfSatisfying(
              Tried.class, it -> assertThat(it.outcome()).isInstanceOf(Written.class));
    }
  }

  private static List<Long> tokens(GetReply reply) {
    return reply instanceof Found found
        ? found.siblings().values().stream().map(Content::token).toList()
        : List.of();
  }

  @SimulationTest(
      seeds = 60,
      mustReach = {"crash", "replaced"})
  void writeWithOlderTokenIsNeverReadAfterANewerOne(long seed) {
    var random = new SplittableRandom(seed);
    var nodes = Stores.SETTINGS.ring().nodes();
    try (var sim = Stores.five(seed).start()) {
      sim.runFor(Duration.ofSeconds(1));
      sim.nemesis(
          Nemesis.chaos()
              .with(Fault.POWER_CUT, Fault.PAUSE, Fault.PARTITION)
              .every(Duration.ofSeconds(1))
              .lasting(Duration.ofSeconds(2))
              .mostDown(1)
              .until(Duration.ofSeconds(20)));
      var ofTheNew = new ArrayList<List<FencedReply>>();
      var context = VersionVector.EMPTY;
      boolean replaced = false;
      for (int i = 0; i < 60; i++) {
        NodeId node = nodes.get(random.nextInt(nodes.size()));
        boolean old = i < 20 || random.nextBoolean();
        var told = put(sim, node, old ? 1 : 2, "value " + i, context);
        if (!old) {
          ofTheNew.add(told);
        }
        boolean before = replaced;
        sim.runFor(Duration.ofMillis(random.nextInt(1, 50)));
        Level level = random.nextBoolean() ? Level.QUORUM : Level.ONE;
        var read = Stores.<GetReply>ask(sim, node, to -> new Store.Get(KEY, level, to));
        sim.runFor(Duration.ofMillis(300));
        if (!read.isEmpty() && read.getFirst() instanceof Found found) {
          context = found.siblings().context();
          if (before && level == Level.QUORUM) {
            assertThat(tokens(found)).as("step " + i).isNotEmpty().containsOnly(2L);
          }
        }
        replaced =
            ofTheNew.stream()
                .flatMap(List::stream)
                .anyMatch(reply -> reply instanceof Tried(Written written));
      }
      sim.runFor(Duration.ofSeconds(10));
      if (replaced) {
        sim.reached("replaced");
      }
      var last = put(sim, nodes.getFirst(), 2, "last", context);
      sim.runFor(Duration.ofSeconds(3));
      assertThat(last).hasOnlyElementsOfType(Tried.class);
      for (NodeId node : nodes) {
        assertThat(tokens(Stores.get(sim, node, KEY, Level.ALL))).isNotEmpty().containsOnly(2L);
        var late = put(sim, node, 1, "late", context);
        sim.runFor(Duration.ofSeconds(3));
        assertThat(late).containsExactly(new StaleToken(KEY, 2));
      }
    }
  }

  /** Its context names a write that only one replica has so far. */
  @SimulationTest(seeds = 3)
  void staleHolderCannotHideItsSuccessorsWrite(long seed) {
    NodeId first = Stores.homes(KEY).get(0);
    NodeId second = Stores.homes(KEY).get(1);
    var slow = LinkSettings.LOCAL_NETWORK.withLatency(Latency.fixed(Duration.ofMillis(200)));
    try (var sim = Stores.five(seed).start()) {
      sim.runFor(Duration.ofSeconds(1));
      Stores.homes(KEY).subList(1, 3).forEach(other -> sim.network().link(first, other, slow));
      var successor = put(sim, first, 2, "new", VersionVector.EMPTY);
      sim.runFor(Duration.ofMillis(250)); // it has read the token, and has written its own replica
      var read = Stores.<GetReply>ask(sim, first, to -> new Store.Get(KEY, Level.ONE, to));
      sim.runFor(Duration.ofMillis(20));
      assertThat(tokens(read.getFirst())).containsExactly(2L);

      put(sim, second, 1, "old", ((Found) read.getFirst()).siblings().context());
      sim.runFor(Duration.ofSeconds(2));

      assertThat(successor.getFirst() instanceof Tried(Written written)).isTrue();
      assertThat(tokens(Stores.get(sim, second, KEY, Level.ALL))).containsExactly(2L);
    }
  }

  /** Replicas that receive the same writes in any order have the same state. */
  @Test
  void fencingDoesNotDependOnArrivalOrder() {
    for (long seed = 0; seed < 2_000; seed++) {
      var random = new SplittableRandom(seed);
      var homes = new ArrayList<Siblings<Content>>();
      for (int home = 0; home < 3; home++) {
        var stored = Siblings.<Content>none();
        for (int i = 1; i <= random.nextInt(4); i++) {
          var content = new Content(Optional.empty(), random.nextInt(3));
          stored = stored.update(VersionVector.EMPTY, content, new Dot("n" + home, i));
        }
        homes.add(Content.fenced(stored));
      }
      var one = merged(merged(homes.get(0), homes.get(1)), homes.get(2));
      var other = merged(homes.get(1), merged(homes.get(2), homes.get(0)));
      assertThat(one).as("seed " + seed).isEqualTo(other).isEqualTo(merged(one, other));
    }
  }

  private static Siblings<Content> merged(Siblings<Content> one, Siblings<Content> other) {
    return Content.fenced(one.sync(other));
  }
}
