package dev.troupe.replication.hints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Two of a key's three replicas are down. */
@Tag("slow")
class SloppyQuorumTest {

  private static final String KEY = "k";

  private static PutReply put(Cluster cluster, Level level) {
    return cluster.put(cluster.homes(KEY).getFirst(), KEY, "value", VersionVector.EMPTY, level);
  }

  private static List<NodeId> twoAreAway(Cluster cluster) {
    var away = cluster.homes(KEY).subList(1, 3);
    away.forEach(home -> cluster.node(home).crash());
    cluster.sim.runFor(Duration.ofSeconds(5));
    return away;
  }

  /** The only replica with the write loses its disk permanently, so another disk must have it. */
  @SimulationTest(seeds = 5, mustReach = "hints-replayed")
  void sloppyWriteReachesAQuorumOfDisks(long seed) {
    try (var cluster = Cluster.of(seed, "timeout = 1s, retry-interval = 2s")) {
      var away = twoAreAway(cluster);
      assertThat(put(cluster, Level.SLOPPY)).isInstanceOf(Written.class);
      var only = cluster.node(cluster.homes(KEY).getFirst());
      only.crash();
      only.disk().replace();
      away.forEach(home -> cluster.node(home).restart());
      cluster.sim.runFor(Duration.ofSeconds(15));
      assertThat(away)
          .anySatisfy(
              home ->
                  assertThat(cluster.stored(home, KEY).values())
                      .containsExactly(Content.of(Bytes.of("value"))));
    }
  }

  @SimulationTest(seeds = 2)
  void standInsCountOnlyAtLevelSloppy(long seed) {
    try (var cluster = Cluster.of(seed, "")) {
      twoAreAway(cluster);
      assertThat(put(cluster, Level.QUORUM)).isInstanceOf(NotEnough.class);
    }
  }

  /** A disk does not count twice, and a replica's hints are on the same disk as its data. */
  @SimulationTest(seeds = 2)
  void sloppyWriteFailsWithoutStandIns(long seed) {
    try (var cluster = Cluster.of(seed, "")) {
      cluster.settings.ring().nodes().stream()
          .filter(node -> !cluster.homes(KEY).contains(node))
          .forEach(node -> cluster.node(node).crash());
      twoAreAway(cluster);
      assertThat(put(cluster, Level.SLOPPY)).isInstanceOf(NotEnough.class);
    }
  }
}
