package dev.troupe.replication.hints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.journal.store.JournalStore;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.replication.store.Level;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.time.version.VersionVector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Replayed hints are deleted from disk. */
class HintsOnDiskTest {

  private static final int KEYS = 40;
  private static final int PAGE = 5;
  private static final String SETTINGS =
      "timeout = 500ms, retry-interval = 500ms, page-hints = "
          + PAGE
          + ", bytes-per-second = 20000";

  /**
   * Each incarnation crashes at one of its writes, which covers replaying, deleting and closing a
   * page.
   */
  @Tag("slow")
  @SimulationTest(
      seeds = 4,
      mustReach = {"hints-replayed", "crash"})
  void replayedHintsAreDeletedDespiteCrashes(long seed) throws IOException {
    try (var cluster = Cluster.withoutHealth(seed, SETTINGS)) {
      var homes = cluster.homes("key-0");
      NodeId target = homes.get(1);
      SimulatedNode keeper = cluster.node(homes.getFirst());
      cluster.node(target).crash();
      for (String key : keys(cluster)) {
        cluster.put(keeper.id(), key, "x".repeat(200), VersionVector.EMPTY, Level.QUORUM);
      }
      assertThat(cluster.figures(keeper.id(), target).waiting()).isEqualTo(KEYS);
      cluster.node(target).restart();
      for (int life = 0; life < 12; life++) {
        keeper.disk().crashAtWrite(1 + (life * 7 + seed * 5) % 23);
        cluster.sim.runFor(Duration.ofSeconds(2));
        keeper.crash();
        keeper.restart();
      }
      cluster.sim.runFor(Duration.ofSeconds(15));
      var figures = cluster.figures(keeper.id(), target);
      assertThat(figures.waiting() + figures.bytes()).isZero();
      keeper.kill();
      assertThat(snapshotsOfPages(keeper)).isEmpty();
      assertThat(eventsOfPages(keeper, target)).isZero();
    }
  }

  private static List<String> keys(Cluster cluster) {
    int partition = cluster.settings.ring().partition("key-0");
    return IntStream.range(0, 1_000)
        .mapToObj(i -> "key-" + i)
        .filter(key -> cluster.settings.ring().partition(key) == partition)
        .limit(KEYS)
        .toList();
  }

  private static List<String> snapshotsOfPages(SimulatedNode node) throws IOException {
    return node.disk().folder("snapshots").list().stream()
        .filter(file -> file.startsWith("hint-page"))
        .toList();
  }

  private static long eventsOfPages(SimulatedNode node, NodeId target) throws IOException {
    try (var journal =
        JournalStore.open(
            node.disk().folder("journal"),
            StoreSettings.defaults(),
            () -> 0,
            failure -> {},
            warning -> {})) {
      return IntStream.range(0, KEYS)
          .mapToObj(slot -> "hint-page|" + node.id() + "/" + target + "/" + slot)
          .mapToLong(id -> journal.highestSequenceNr(id) - journal.deletedTo(id))
          .sum();
    }
  }
}
