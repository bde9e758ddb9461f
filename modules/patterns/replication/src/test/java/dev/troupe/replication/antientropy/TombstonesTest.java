package dev.troupe.replication.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.hints.Cluster;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a tombstone may be collected. */
@Tag("slow")
class TombstonesTest {

  private static final String KEY = "cart";

  private Cluster cluster;
  private List<NodeId> homes;

  @BeforeEach
  void writeAKey() {
    var settings =
        new AntiEntropySettings(Duration.ofSeconds(5), 100_000_000, Duration.ofMinutes(2));
    cluster = Cluster.comparing(1, settings);
    homes = cluster.homes(KEY);
    cluster.put(homes.getFirst(), KEY, "milk", VersionVector.EMPTY, Level.ALL);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void delete() {
    var seen = cluster.stored(homes.getFirst(), KEY).context();
    assertThat(cluster.delete(homes.getFirst(), KEY, seen, Level.QUORUM))
        .isInstanceOf(Written.class);
  }

  private boolean isForgotten(NodeId home) {
    return cluster.stored(home, KEY).equals(Siblings.none());
  }

  private boolean isDeleted(NodeId home) {
    return cluster.stored(home, KEY).values().equals(List.of(Content.TOMBSTONE));
  }

  @Test
  void tombstoneIsCollectedAfterTheGracePeriod() {
    delete();
    cluster.sim.runFor(Duration.ofSeconds(100));
    assertThat(homes).allMatch(this::isDeleted);
    cluster.sim.runFor(Duration.ofSeconds(40));
    assertThat(homes).allMatch(this::isForgotten);
    cluster.node(homes.get(1)).crash();
    cluster.node(homes.get(1)).restart();
    cluster.sim.runFor(Duration.ofSeconds(10));
    assertThat(homes).as("also by a disk that is read again").allMatch(this::isForgotten);
    var anew = (Written) cluster.put(homes.get(1), KEY, "tea", VersionVector.EMPTY, Level.ALL);
    assertThat(anew.dot().counter()).as("no dot is given twice").isPositive();
    assertThat(cluster.stored(homes.getFirst(), KEY).values())
        .containsExactly(Content.of(Bytes.of("tea")));
  }

  /** The replica has the old value, and would restore it on the others. */
  @Test
  void noTombstoneIsCollectedWhileAReplicaIsDown() {
    cluster.node(homes.get(2)).pause();
    delete();
    cluster.sim.runFor(Duration.ofMinutes(10));
    assertThat(homes.subList(0, 2)).allMatch(this::isDeleted);
    cluster.node(homes.get(2)).resume();
    cluster.sim.runFor(Duration.ofSeconds(15));
    assertThat(homes).allMatch(this::isForgotten);
  }

  /** The key is written again while the replicas confirm its tombstone. */
  @Test
  void rewrittenKeyIsNotCollected() {
    delete();
    cluster.put(homes.get(1), KEY, "tea", VersionVector.EMPTY, Level.ALL);
    cluster.sim.runFor(Duration.ofMinutes(5));
    assertThat(homes).allMatch(home -> cluster.stored(home, KEY).values().size() == 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {-365, 365})
  void wrongWallClockNeitherShortensNorProlongsTheGracePeriod(int days) {
    var clocks = cluster.node(homes.getFirst()).clocks();
    clocks.jump(Duration.ofDays(days));
    delete();
    cluster.sim.runFor(Duration.ofSeconds(10));
    clocks.jump(Duration.ofDays(-days));
    cluster.sim.runFor(Duration.ofSeconds(90));
    assertThat(homes).allMatch(this::isDeleted);
    cluster.sim.runFor(Duration.ofSeconds(40));
    assertThat(homes).allMatch(this::isForgotten);
  }

  /** They fill four pages, and the collection runs every 5 s. */
  @Test
  void allTombstonesOfAGracePeriodAreCollectedInOneRound() {
    var ring = cluster.settings.ring();
    var keys =
        IntStream.range(0, 2000)
            .mapToObj(i -> i + "x".repeat(1000))
            .filter(key -> ring.partition(key) == ring.partition(KEY))
            .limit(250)
            .toList();
    keys.forEach(key -> cluster.delete(homes.getFirst(), key, VersionVector.EMPTY, Level.ALL));
    cluster.sim.eventually(
        Duration.ofMinutes(3),
        "a collection",
        () -> cluster.sim.timesReached("keys-forgotten") > 0);
    cluster.sim.runFor(Duration.ofSeconds(2));
    assertThat(keys).allMatch(key -> cluster.stored(homes.getFirst(), key).versions().isEmpty());
  }
}
