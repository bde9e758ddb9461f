package dev.troupe.replication.hints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.Hints.HandedOver;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Replica;
import dev.troupe.replication.store.Settings;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.simulation.kernel.RunTrace;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * Hinted handoff on simulated nodes: a replica is unavailable, and others store the writes that it
 * misses.
 */
@Tag("slow")
@Tag("sweep")
class HandoffTest {

  private static final VersionVector NOTHING = VersionVector.EMPTY;
  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final String FAST = "timeout = 1s, retry-interval = 2s, page-hints = 20";

  /** Returns keys of one partition, which have the same replicas. */
  private static List<String> keys(Cluster cluster, int count) {
    var ring = cluster.settings.ring();
    return IntStream.range(0, 1_000)
        .mapToObj(i -> "key-" + i)
        .filter(key -> ring.partition(key) == 0)
        .limit(count)
        .toList();
  }

  /** Writes all keys through the first replica while the second is down. */
  private static NodeId missing(Cluster cluster, List<String> keys) {
    var homes = cluster.homes(keys.getFirst());
    cluster.node(homes.get(1)).crash();
    cluster.sim.runFor(Duration.ofSeconds(5));
    for (String key : keys) {
      assertThat(cluster.put(homes.get(0), key, key + "'s", NOTHING, Level.QUORUM))
          .isInstanceOf(Written.class);
    }
    cluster.sim.runFor(Duration.ofSeconds(3));
    return homes.get(1);
  }

  private static void comesBack(Cluster cluster, NodeId target, List<String> keys) {
    cluster.sim.runFor(TEN_SECONDS.plusSeconds(5));
    for (String key : keys) {
      assertThat(cluster.stored(target, key).values())
          .as(key)
          .containsExactly(Content.of(Bytes.of(key + "'s")));
    }
  }

  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void returningReplicaGetsMissedWrites(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 50);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      assertThat(cluster.figures(keeper, target).waiting()).isEqualTo(50);
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
      var after = cluster.figures(keeper, target);
      assertThat(after.stored()).isEqualTo(50);
      assertThat(after.replayed()).isEqualTo(50);
      assertThat(after.waiting() + after.bytes() + after.expired()).isZero();
    }
  }

  /** The replica is not suspected yet, and the power fails just as the client gets its reply. */
  @SimulationTest(seeds = 10, mustReach = "hints-replayed")
  void hintOfAcknowledgedWriteSurvivesCoordinatorCrash(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 1);
      var homes = cluster.homes(keys.getFirst());
      cluster.node(homes.get(1)).crash();
      assertThat(
              cluster.put(
                  homes.get(0), keys.getFirst(), keys.getFirst() + "'s", NOTHING, Level.QUORUM))
          .isInstanceOf(Written.class);
      cluster.node(homes.get(0)).crash();
      cluster.node(homes.get(1)).restart();
      cluster.node(homes.get(0)).restart();
      comesBack(cluster, homes.get(1), keys);
    }
  }

  /** All hints arrive while the opening of the first page is being persisted. */
  @SimulationTest(seeds = 2)
  void burstLosesNoHint(long seed) {
    int burst = 5_000;
    try (var cluster = Cluster.of(seed, "")) {
      var nodes = cluster.settings.ring().nodes();
      NodeId keeper = nodes.get(0);
      NodeId target = nodes.get(1);
      cluster.node(target).crash();
      cluster.sim.runFor(Duration.ofSeconds(3));
      var hint = ReplayTest.hint("key", 1, Instant.EPOCH);
      cluster
          .node(keeper)
          .call(
              "burst",
              system -> {
                var hints = cluster.node(keeper).discovery().peers(Hints.KEY);
                for (int i = 0; i < burst; i++) {
                  hints.tell(keeper, new Hints.Keep(target, "key-" + i, hint.state(), () -> {}));
                }
              });
      cluster.sim.runFor(Duration.ofSeconds(5));
      var figures = cluster.figures(keeper, target);
      assertThat(figures.stored() + figures.expired()).isEqualTo(burst);
    }
  }

  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void targetIsProbedWithoutAFailureDetector(long seed) {
    try (var cluster = Cluster.withoutHealth(seed, FAST)) {
      var keys = keys(cluster, 10);
      NodeId target = missing(cluster, keys);
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
    }
  }

  /** The naive twin serves stale values at level one indefinitely. */
  @SimulationTest(seeds = 3)
  void replicaStaysStaleWithoutHints(long seed) {
    try (var cluster = Cluster.withoutHints(seed)) {
      var keys = keys(cluster, 10);
      NodeId target = missing(cluster, keys);
      cluster.node(target).restart();
      cluster.sim.runFor(Duration.ofSeconds(60));
      assertThat(keys).noneMatch(key -> cluster.isUpToDate(target, key));
    }
  }

  /** All hints are on disk, and the coordinator then crashes repeatedly during a slow replay. */
  @SimulationTest(seeds = 4, mustReach = "hints-replayed")
  void replayResumesWithItsPageAfterACrash(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", bytes-per-second = 4000")) {
      var keys = keys(cluster, 100);
      NodeId target = missing(cluster, keys);
      var keeper = cluster.node(cluster.homes(keys.getFirst()).getFirst());
      var sent = new AtomicInteger();
      cluster
          .sim
          .network()
          .observe(
              (from, to, what) -> {
                if (from.equals(keeper.id())
                    && to.equals(target)
                    && what.equals(Replica.Merge.class.getName())) {
                  sent.incrementAndGet();
                }
                return () -> {};
              });
      keeper.crash();
      cluster.node(target).restart();
      int crashes = 0;
      for (int i = 0; i < 6; i++) {
        cluster.sim.runFor(Duration.ofMillis(500));
        keeper.restart();
        cluster.sim.runFor(Duration.ofSeconds(3 + seed % 3));
        keeper.crash();
        crashes++;
      }
      keeper.restart();
      cluster.sim.runFor(Duration.ofSeconds(10));
      comesBack(cluster, target, keys);
      int page = 20;
      assertThat(sent.get())
          .as("at most a page is repeated for each crash")
          .isBetween(100, 100 + crashes * page);
      var figures = cluster.figures(keeper.id(), target);
      assertThat(figures.waiting()).isZero();
    }
  }

  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void pagesAreReplayedInTheirOrderAlsoOneThatACrashLeftOpen(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", bytes-per-second = 20000")) {
      var keys = keys(cluster, 95); // the last page is not full
      NodeId target = missing(cluster, keys);
      var keeper = cluster.node(cluster.homes(keys.getFirst()).getFirst());
      keeper.crash();
      keeper.restart();
      cluster.sim.runFor(Duration.ofSeconds(3));
      assertThat(cluster.figures(keeper.id(), target).waiting()).isEqualTo(95);
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
      assertThat(
              cluster.sim.events().stream()
                  .filter(event -> event.what().equals("hints-replayed"))
                  .filter(event -> event.node().equals(keeper.id().name()))
                  .filter(event -> event.text("target").equals(target.name()))
                  .map(event -> event.number("hints")))
          .containsExactly(20L, 20L, 20L, 20L, 15L);
    }
  }

  /**
   * The key is deleted while an old hint is held back by a partition. The late hint changes
   * nothing.
   */
  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void deletedDataDoesNotComeBackByAnOldHint(long seed) {
    try (var cluster = Cluster.withoutHealth(seed, FAST)) {
      String key = keys(cluster, 1).getFirst();
      var homes = cluster.homes(key);
      NodeId keeper = homes.get(0);
      NodeId target = homes.get(1);
      var cut = cluster.sim.network().partition(List.of(keeper), List.of(target));
      cluster.put(keeper, key, "milk", NOTHING, Level.QUORUM);
      cluster.sim.runFor(Duration.ofSeconds(3));
      assertThat(cluster.figures(keeper, target).waiting()).isEqualTo(1);
      var seen = cluster.stored(homes.get(2), key).context();
      var deleted = cluster.delete(homes.get(2), key, seen, Level.ALL);
      assertThat(deleted).isInstanceOf(Written.class);
      cut.heal();
      cluster.sim.runFor(TEN_SECONDS);
      assertThat(cluster.figures(keeper, target).waiting()).isZero();
      for (NodeId home : homes) {
        assertThat(cluster.stored(home, key).values()).containsExactly(Content.TOMBSTONE);
      }
    }
  }

  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void expiredHintIsCountedAndItsKeyMarked(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", window = 20s")) {
      var keys = keys(cluster, 50);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      cluster.sim.runFor(Duration.ofSeconds(30));
      assertThat(cluster.figures(keeper, target).bytes()).as("given up while it is away").isZero();
      cluster.node(target).restart();
      cluster.sim.runFor(TEN_SECONDS);
      var figures = cluster.figures(keeper, target);
      assertThat(figures.expired()).isEqualTo(50);
      assertThat(figures.replayed()).isZero();
      assertThat(keys).allMatch(key -> cluster.stored(target, key).versions().isEmpty());
      cluster.node(keeper).crash();
      cluster.node(keeper).restart();
      cluster.sim.runFor(Duration.ofSeconds(3));
      var leftOver =
          cluster.<Hints.Command, LeftOver>ask(
              keeper, Hints.KEY, to -> new Hints.GetLeftOver(target, to));
      assertThat(leftOver.keys()).containsExactlyInAnyOrderElementsOf(keys);
    }
  }

  @SimulationTest(seeds = 2, mustReach = "hints-left-over")
  void marksOfAnAbsentTargetNeedOneTimerPerSecond(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", window = 20s")) {
      missing(cluster, keys(cluster, 50));
      cluster.sim.runFor(Duration.ofSeconds(30));
      var ticks = new AtomicInteger();
      cluster.sim.trace().listen(it -> ticks.addAndGet(isTimerOfATarget(it) ? 1 : 0));
      cluster.sim.runFor(TEN_SECONDS);
      assertThat(ticks.get()).isBetween(1, 10);
    }
  }

  private static boolean isTimerOfATarget(RunTrace.Entry entry) {
    return entry.what().endsWith("$TimerMsg") && entry.subject().matches(".*/hints/.*");
  }

  @SimulationTest(seeds = 5, mustReach = "hints-left-over")
  void hintWithoutSpaceIsCountedAndItsKeyMarked(long seed) {
    try (var cluster =
        Cluster.of(seed, FAST + ", max-megabytes = 1, page-bytes = 100000, max-marks = 5")) {
      var keys = keys(cluster, 40);
      var homes = cluster.homes(keys.getFirst());
      cluster.node(homes.get(1)).crash();
      cluster.sim.runFor(Duration.ofSeconds(5));
      for (String key : keys) {
        assertThat(cluster.put(homes.get(0), key, "x".repeat(60_000), NOTHING, Level.QUORUM))
            .isInstanceOf(Written.class);
      }
      cluster.sim.runFor(Duration.ofSeconds(3));
      var figures = cluster.figures(homes.get(0), homes.get(1));
      assertThat(figures.bytes()).isBetween(900_000L, 1L << 20);
      assertThat(figures.stored() + figures.expired()).isEqualTo(40);
      var leftOver =
          cluster.<Hints.Command, LeftOver>ask(
              homes.get(0), Hints.KEY, to -> new Hints.GetLeftOver(homes.get(1), to));
      assertThat(leftOver.partitions()).as("more keys than have names").containsExactly(0);
      cluster.node(homes.get(1)).restart();
      cluster.sim.runFor(TEN_SECONDS);
      assertThat(cluster.figures(homes.get(0), homes.get(1)).replayed())
          .isEqualTo(figures.stored());
    }
  }

  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void leavingNodeHandsItsHintsOver(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 50);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      NodeId heir = cluster.homes(keys.getFirst()).get(2); // after the coordinator and the target
      assertThat(handOver(cluster, keeper)).isEqualTo(new HandedOver(keeper, 0));
      cluster.node(keeper).crash(); // and never returns
      cluster.node(heir).crash();
      cluster.node(heir).restart();
      cluster.sim.runFor(Duration.ofSeconds(3));
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
    }
  }

  @SimulationTest(seeds = 2)
  void hintsThatAnotherNodeTakesCountAsReplayedOnlyWhenTheTargetHasThem(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 30);
      NodeId target = missing(cluster, keys);
      handOver(cluster, cluster.homes(keys.getFirst()).getFirst());
      assertThat(hints(cluster, "hints-replayed", target)).isZero();
      assertThat(hints(cluster, "hints-transferred", target)).isEqualTo(30);

      cluster.node(target).restart();
      comesBack(cluster, target, keys);
      assertThat(hints(cluster, "hints-replayed", target)).isEqualTo(30);
    }
  }

  private static long hints(Cluster cluster, String event, NodeId target) {
    return cluster.sim.events().stream()
        .filter(it -> it.what().equals(event) && it.text("target").equals(target.name()))
        .mapToLong(it -> it.number("hints"))
        .sum();
  }

  /**
   * Another node takes the hints over late in their window, and the target returns after its end.
   */
  @SimulationTest(seeds = 2, mustReach = "hints-left-over")
  void handoverKeepsTheAgeOfAHint(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", window = 20s")) {
      var keys = keys(cluster, 10);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      NodeId heir = cluster.homes(keys.getFirst()).get(2);
      cluster.sim.runFor(Duration.ofSeconds(12));
      assertThat(handOver(cluster, keeper)).isEqualTo(new HandedOver(keeper, 0));
      assertThat(cluster.figures(heir, target).waiting()).isEqualTo(10);
      cluster.node(keeper).crash();
      cluster.sim.runFor(Duration.ofSeconds(8));
      cluster.node(target).restart();
      cluster.sim.runFor(TEN_SECONDS);
      assertThat(keys).allMatch(key -> cluster.stored(target, key).versions().isEmpty());
      assertThat(cluster.figures(heir, target).expired()).isEqualTo(10);
    }
  }

  private static HandedOver handOver(Cluster cluster, NodeId keeper) {
    return cluster.<Hints.Command, HandedOver>ask(keeper, Hints.KEY, Hints.HandOver::new);
  }

  @SimulationTest(seeds = 3, mustReach = "hints-replayed")
  void handoverTriesTheNextNodeAfterATimeout(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 50);
      NodeId target = missing(cluster, keys);
      var homes = cluster.homes(keys.getFirst());
      cluster.node(homes.get(2)).crash(); // no node suspects it yet
      assertThat(handOver(cluster, homes.getFirst())).isEqualTo(new HandedOver(homes.get(0), 0));
      cluster.node(homes.getFirst()).crash();
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
    }
  }

  @SimulationTest(seeds = 3, mustReach = "hints-replayed")
  void handoverPrefersTheTargetItself(long seed) {
    try (var cluster = Cluster.of(seed, FAST + ", bytes-per-second = 3000")) {
      var keys = keys(cluster, 100);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      var taken = new AtomicInteger();
      cluster
          .sim
          .network()
          .observe(
              (from, to, what) -> {
                if (what.equals(Hints.Take.class.getName())) {
                  taken.incrementAndGet();
                }
                return () -> {};
              });
      cluster.node(target).restart();
      cluster.sim.runFor(Duration.ofSeconds(3)); // its heartbeats have arrived
      assertThat(cluster.figures(keeper, target).waiting()).isBetween(1L, 99L);
      assertThat(handOver(cluster, keeper)).isEqualTo(new HandedOver(keeper, 0));
      assertThat(taken.get()).as("hints that took a way round").isZero();
      cluster.node(keeper).crash();
      comesBack(cluster, target, keys);
    }
  }

  @SimulationTest(seeds = 3, mustReach = "hints-replayed")
  void handoverWithoutCandidatesEndsAtOnceAndKeepsTheHints(long seed) {
    try (var cluster = Cluster.of(seed, FAST)) {
      var keys = keys(cluster, 50);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      var others =
          cluster.settings.ring().nodes().stream()
              .filter(node -> !node.equals(keeper) && !node.equals(target))
              .toList();
      others.forEach(node -> cluster.node(node).crash());
      cluster.sim.runFor(TEN_SECONDS);
      assertThat(handOver(cluster, keeper)).isEqualTo(new HandedOver(keeper, 50));
      cluster.node(keeper).crash();
      cluster.node(keeper).restart();
      others.forEach(node -> cluster.node(node).restart());
      cluster.node(target).restart();
      comesBack(cluster, target, keys);
    }
  }

  @SimulationTest(seeds = 1, mustReach = "homes-settled")
  void markedKeysAreRepairedAndUnmarked(long seed) {
    var hints = HintsSettingsTest.settings(FAST + ", window = 2s");
    var antiEntropy =
        new AntiEntropySettings(Duration.ofSeconds(20), 1_000_000, Duration.ofDays(1));
    var store = Settings.store("partitions = 4, timeout = 1s");
    try (var cluster =
        Cluster.running(seed, node -> HintedStore.create(node, store, hints, antiEntropy, false))) {
      var keys = keys(cluster, 5);
      NodeId target = missing(cluster, keys);
      NodeId keeper = cluster.homes(keys.getFirst()).getFirst();
      cluster.sim.runFor(Duration.ofSeconds(20));
      assertThat(cluster.figures(keeper, target).marked()).isEqualTo(5);
      cluster.node(target).restart();
      cluster.sim.runFor(Duration.ofSeconds(15));
      assertThat(keys).allMatch(key -> cluster.isUpToDate(target, key));
      assertThat(cluster.figures(keeper, target).marked()).isZero();
    }
  }
}
