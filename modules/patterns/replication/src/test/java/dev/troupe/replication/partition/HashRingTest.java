package dev.troupe.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HashRingTest {

  private static final int KEYS = 20_000;

  private static HashRing ring(int nodes) {
    var places = new TreeMap<NodeId, Integer>();
    for (int i = 1; i <= nodes; i++) {
      places.put(new NodeId("n" + i), 200);
    }
    return new HashRing(places);
  }

  /** A fifth of the keys move, all of them to the new node. */
  @Test
  void newNodeTakesOnlyItsShare() {
    HashRing four = ring(4);
    HashRing five = ring(5);
    int moved = 0;
    for (int i = 0; i < KEYS; i++) {
      var before = four.homes("key-" + i, 1);
      var after = five.homes("key-" + i, 1);
      if (!before.equals(after)) {
        moved++;
        assertThat(after).containsExactly(new NodeId("n5"));
      }
    }
    assertThat(moved).isBetween(KEYS * 17 / 100, KEYS * 23 / 100);
  }

  @Test
  void sharesFollowTheVirtualNodes() {
    var small = new NodeId("small");
    var large = new NodeId("large");
    var ring = new HashRing(Map.of(small, 100, large, 300));
    Map<NodeId, Integer> keys = new HashMap<>();
    for (int i = 0; i < KEYS; i++) {
      keys.merge(ring.homes("key-" + i, 1).getFirst(), 1, Integer::sum);
    }
    assertThat(keys.get(small)).isBetween(KEYS * 20 / 100, KEYS * 30 / 100);
  }

  @Tag("slow")
  @Test
  void replicasAreOnDistinctNodes() {
    for (int i = 0; i < 1000; i++) {
      assertThat(ring(4).homes("key-" + i, 3)).hasSize(3).doesNotHaveDuplicates();
      assertThat(ring(2).homes("key-" + i, 3)).hasSize(2).doesNotHaveDuplicates();
    }
  }

  @Test
  void ringWithoutVirtualNodesIsRejected() {
    assertThatThrownBy(() -> new HashRing(Map.of())).hasMessageContaining("at least one node");
    assertThatThrownBy(() -> new HashRing(Map.of(new NodeId("n1"), 0)))
        .hasMessageContaining("n1 has 0 virtual nodes");
  }
}
