package dev.troupe.replication.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.antientropy.AntiEntropy.GetProgress;
import dev.troupe.replication.antientropy.AntiEntropy.Progress;
import dev.troupe.replication.antientropy.AntiEntropy.Repair;
import dev.troupe.replication.hints.Cluster;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Replica;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas with different data, and no client traffic. */
@Tag("slow")
class AntiEntropyTest {

  private static final int FAST = 100_000_000;
  private static final AntiEntropySettings SOON =
      new AntiEntropySettings(Duration.ofSeconds(5), FAST, Duration.ofMinutes(1));
  private static final AntiEntropySettings NEVER =
      new AntiEntropySettings(Duration.ofDays(30), FAST, Duration.ofDays(60));

  /** Merges a value that another node wrote into this replica only. */
  private static void drift(Cluster cluster, NodeId home, String key, Content value) {
    var known = cluster.stored(home, key);
    var dot = new Dot("lost", known.context().counter("lost") + 1);
    merge(cluster, home, key, known.update(known.context(), value, dot));
  }

  private static void merge(Cluster cluster, NodeId home, String key, Siblings<Content> state) {
    int partition = cluster.settings.ring().partition(key);
    cluster.<Replica.Command, Replica.Reply>ask(
        home, Replica.KEY, to -> new Replica.Merge(1, partition, key, state, to));
  }

  private static boolean agree(Cluster cluster, String key) {
    return cluster.homes(key).stream().map(home -> cluster.stored(home, key)).distinct().count()
        == 1;
  }

  private static Content value(String text) {
    return Content.of(Bytes.of(text));
  }

  private static Progress repair(Cluster cluster, NodeId at) {
    cluster.<AntiEntropy.Command, Progress>ask(at, AntiEntropy.KEY, Repair::new);
    for (int second = 0; second < 60; second++) {
      cluster.sim.runFor(Duration.ofSeconds(1));
      var progress =
          cluster.<AntiEntropy.Command, Progress>ask(at, AntiEntropy.KEY, GetProgress::new);
      if (progress.done() == progress.comparisons()) {
        return progress;
      }
    }
    throw new AssertionError("it does not end");
  }

  /** Covers a newer value on the comparing replica, on the other one, and siblings on both. */
  @Test
  void unreadKeysReachAllReplicas() {
    try (var cluster = Cluster.comparing(1, SOON)) {
      for (int i = 0; i < 30; i++) {
        String key = "key-" + i;
        drift(cluster, cluster.homes(key).get(i % 3), key, value("v" + i));
      }
      var apart = cluster.homes("key-0").get(1);
      merge(
          cluster,
          apart,
          "key-0",
          Siblings.<Content>none()
              .update(VersionVector.EMPTY, value("another"), new Dot("apart", 1)));
      cluster.sim.runFor(Duration.ofSeconds(6));
      for (int i = 0; i < 30; i++) {
        assertThat(agree(cluster, "key-" + i)).as("key-" + i).isTrue();
      }
      assertThat(cluster.stored(apart, "key-0").values())
          .containsExactlyInAnyOrder(value("v0"), value("another"));
    }
  }

  /** A replica that missed the delete would return the key to a read at level one. */
  @Test
  void deletedStaysDeleted() {
    try (var cluster = Cluster.comparing(1, SOON)) {
      var homes = cluster.homes("cart");
      cluster.put(homes.getFirst(), "cart", "milk", VersionVector.EMPTY, Level.ALL);
      drift(cluster, homes.get(1), "cart", Content.TOMBSTONE);
      cluster.sim.runFor(Duration.ofSeconds(6));
      for (NodeId home : homes) {
        assertThat(cluster.stored(home, "cart").values()).containsExactly(Content.TOMBSTONE);
      }
    }
  }

  /** Keys are fetched only where the hashes differ. */
  @Test
  void aRepairMovesWhatDiffersAndNothingElse() {
    try (var cluster = Cluster.comparing(1, NEVER)) {
      var at = new NodeId("n1");
      for (int i = 0; i < 200; i++) {
        cluster.put(at, "key-" + i, "same", VersionVector.EMPTY, Level.ALL);
      }
      String key = "key-7";
      drift(cluster, cluster.homes(key).getFirst(), key, value("newer"));
      var first = repair(cluster, cluster.homes(key).getFirst());
      assertThat(first.sent()).as("to two homes").isEqualTo(2);
      assertThat(first.brought()).isZero();
      assertThat(first.silent()).isEmpty();
      var again = repair(cluster, cluster.homes(key).getFirst());
      assertThat(again.sent() + again.brought()).isZero();
    }
  }

  @Test
  void unavailableReplicaIsReportedAndSkipped() {
    try (var cluster = Cluster.comparing(1, NEVER)) {
      String key = "cart";
      var homes = cluster.homes(key);
      drift(cluster, homes.get(0), key, value("milk"));
      cluster.node(homes.get(1)).pause();
      assertThat(repair(cluster, homes.get(0)).silent()).containsExactly(homes.get(1));
      assertThat(cluster.stored(homes.get(2), key).values()).containsExactly(value("milk"));
    }
  }

  /** The keys exceed one message, and one round of requests. */
  @Test
  void replicaCatchesUpOnThousandsOfKeys() {
    try (var cluster = Cluster.comparing(1, NEVER)) {
      var home = cluster.homes("key-0").getFirst();
      List<String> keys =
          java.util.stream.IntStream.range(0, 4000)
              .mapToObj(i -> "key-" + i)
              .filter(key -> cluster.homes(key).equals(cluster.homes("key-0")))
              .toList();
      String large = "x".repeat(1000);
      keys.forEach(key -> drift(cluster, home, key, value(large)));
      assertThat(repair(cluster, home).sent()).isEqualTo(2L * keys.size());
      keys.forEach(key -> assertThat(agree(cluster, key)).as(key).isTrue());
    }
  }
}
